// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: callers that have not logged in cannot lock out users, operators or members. */
class AdmissionTest {
  private static final int MAX = 40;
  private static final int RESERVE = 2;

  private final Admission admission = new Admission(MAX, RESERVE);

  /** A connection that is not real, from this or another machine. */
  private static EmbeddedChannel from(boolean loopback) {
    SocketAddress address = new InetSocketAddress(loopback ? "127.0.0.1" : "192.0.2.1", 1);
    return new EmbeddedChannel(DefaultChannelId.newInstance()) {
      @Override
      protected SocketAddress remoteAddress0() {
        return address;
      }
    };
  }

  /** Connects clients until one is refused, and returns the others. */
  private List<Channel> fill(boolean loopback) {
    List<Channel> admitted = new ArrayList<>();
    while (true) {
      Channel next = from(loopback);
      assertThat(admission.admit(next)).isTrue();
      if (!admission.isClient(next)) {
        admission.release(next);
        return admitted;
      }
      admitted.add(next);
    }
  }

  @Test
  void withoutLoginsEverybodyGetsEverything() {
    assertThat(fill(false)).hasSize(MAX);
  }

  @Test
  void strangersGetAShareAndLoopbackTheLast() {
    admission.requireLogin(true);
    List<Channel> strangers = fill(false);
    assertThat(strangers).hasSize(30);
    admission.release(strangers.removeLast());
    strangers.forEach(admission::loggedIn);
    assertThat(fill(false)).hasSize(6);
    assertThat(fill(true)).hasSize(5);
  }

  @Test
  void silentConnectionsMakeWayForMembers() {
    admission.requireLogin(true);
    fill(false);
    EmbeddedChannel member = from(false);
    EmbeddedChannel silent = from(false);
    EmbeddedChannel late = from(false);
    admission.admit(member);
    admission.isMember(member);
    admission.admit(silent);
    assertThat(admission.admit(late)).isTrue();
    silent.runPendingTasks();
    member.runPendingTasks();
    assertThat(List.of(silent.isOpen(), member.isOpen())).containsExactly(false, true);
    admission.release(silent);
    admission.isMember(late);
    assertThat(admission.admit(from(false))).isFalse();
  }
}
