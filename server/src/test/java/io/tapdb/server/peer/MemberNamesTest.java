// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers.Probe;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members are found by any host name, even if its address changes or cannot be resolved for a
 * while.
 */
@Timeout(120)
class MemberNamesTest {
  private static final List<String> NAMES =
      List.of(
          "tap_4",
          "db.1",
          "192.168.1",
          "10.0.0.256",
          "Rack_2.Example.",
          "-",
          "_",
          "b\u00fccher",
          "\u96ea\ud83d\udc27",
          "a%2Fb",
          "a/b?c#d@e",
          "\"'\\<>{}|^`",
          "::1",
          "fe80::1%eth0",
          "fe80::1%b\u00fcro_1",
          "\ud800",
          "n".repeat(300));

  @TempDir private Path directory;

  private final BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
  private final InetAddress here = InetAddress.getLoopbackAddress();
  private volatile InetAddress[] addresses = {here};
  private final PeerNetwork network =
      new PeerNetwork(
          new Sender.Naming(() -> 0, Packing.NONE),
          faults::add,
          this::addresses,
          MemberSecurity.NONE,
          event -> {});
  private RunningServer member;

  private InetAddress[] addresses(String host) throws UnknownHostException {
    if (addresses.length == 0) {
      throw new UnknownHostException(host + " is unknown");
    }
    return addresses;
  }

  @BeforeEach
  void start() throws IOException {
    member = RunningServer.start(directory, Map.of());
  }

  @AfterEach
  void stop() throws IOException {
    network.close();
    member.close();
    assertThat(faults).isEmpty();
  }

  private Object call(HostPort to) throws InterruptedException {
    PeersContract.Outcome outcome = new PeersContract.Outcome();
    network.peers().call(to, new DocWriter().put("hello", 1).build(), 10_000, outcome);
    return outcome.get();
  }

  private Probe probe(HostPort to) throws InterruptedException {
    BlockingQueue<Probe> result = new LinkedBlockingQueue<>();
    network.peers().probe(to, 5000, result::add);
    return result.poll(10, TimeUnit.SECONDS);
  }

  @Test
  @Tag("full")
  void aMemberMayHaveEveryNameThatItsMachineHas() throws InterruptedException {
    for (String name : NAMES) {
      HostPort host = new HostPort(name, member.port());
      network.peers().retain(Set.of(host));
      assertThat(call(host)).as(name).isInstanceOf(Doc.class);
      assertThat(probe(host)).as(name).isEqualTo(Probe.ACCEPTED);
    }
  }

  @Test
  void aNameThatLeadsNowhereIsAMemberThatDoesNotAnswer() throws InterruptedException {
    addresses = new InetAddress[0];
    for (String name : NAMES) {
      HostPort host = new HostPort(name, member.port());
      network.peers().retain(Set.of(host));
      assertThat(call(host)).asString().contains("the host was not found", name + " is unknown");
      assertThat(probe(host)).as(name).isEqualTo(Probe.UNKNOWN);
    }
  }

  @Test
  void aMemberIsFoundWhereItsNameLeadsBy() throws Exception {
    HostPort host = new HostPort("tap_4", member.port());
    addresses = new InetAddress[] {InetAddress.getByName("127.0.0.77")};
    network.peers().retain(Set.of(host));
    assertThat(call(host)).isInstanceOf(String.class);
    addresses = new InetAddress[0];
    PeersContract.await(() -> outcomeOf(host).contains("was not found"), "the name is gone");
    addresses = new InetAddress[] {here};
    PeersContract.await(() -> outcomeOf(host).contains("topologyVersion"), "it is back");
  }

  private String outcomeOf(HostPort host) {
    try {
      return call(host).toString();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
