// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapTimeoutException;
import io.tapdb.driver.TapUri;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConnectionTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  /** Attempts to connect to a port within a short time; returns how many there were. */
  private static int attempts(int port) {
    TapUri uri =
        TapUri.parse(
            "tapdb://" + HERE.getHostAddress() + ":" + port + "/?serverSelectionTimeoutMS=1000");
    List<TapUri> attempts = new ArrayList<>();
    assertThatThrownBy(
            () ->
                Connection.connect(
                    uri,
                    each -> {
                      attempts.add(each);
                      return TapClient.connect(each);
                    }))
        .isInstanceOf(TapTimeoutException.class);
    return attempts.size();
  }

  @Test
  @Tag("full")
  void theLimitBeginsAgainIfTheFirstAttemptDidNotEndWithinIt() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 10, HERE)) {
      assertThat(attempts(silent.getLocalPort())).isEqualTo(2);
    }
  }

  @Test
  @Tag("full")
  void aServerThatRefusesIsNotWaitedForTwice() throws IOException {
    int free;
    try (ServerSocket socket = new ServerSocket(0, 1, HERE)) {
      free = socket.getLocalPort();
    }
    // the first time may take longer, because the client is being loaded
    assertThat(attempts(free)).isLessThanOrEqualTo(2);
    assertThat(attempts(free)).isEqualTo(1);
  }

  @Test
  void waitsAsLongAsTheUriSays() {
    assertThat(Connection.timeoutMillis("tapdb://a:1")).isEqualTo(30_000);
    assertThat(Connection.timeoutMillis("tapdb://a:1/?w=1&serverselectiontimeoutms=50"))
        .isEqualTo(50);
  }

  @Test
  void saysWhichServerItIsWaitingFor() {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(told, true, StandardCharsets.UTF_8);
    List<Runnable> later = new ArrayList<>();

    new WaitingNotice(List.of("a:1", "b:2"), out, later::add).cancel();
    later.removeFirst().run();
    assertThat(told.toString(StandardCharsets.UTF_8)).isEmpty();

    new WaitingNotice(List.of("a:1", "b:2"), out, Runnable::run).cancel();
    assertThat(told.toString(StandardCharsets.UTF_8)).contains("a:1, b:2", "Ctrl-C");
  }
}
