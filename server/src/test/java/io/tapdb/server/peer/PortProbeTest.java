// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers.Probe;
import io.tapdb.server.port.RepeatedWarnings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Probes ports that accept connections only to close them. */
@Timeout(60)
class PortProbeTest {
  private final PeerThreads threads = new PeerThreads(Throwable::printStackTrace);
  private final PeerContext context = context(InetAddress::getAllByName);
  private ServerSocket door;

  private PeerContext context(Names names) {
    return new PeerContext(
        threads,
        names,
        new Partition(names),
        new Sender.Naming(() -> 0, Packing.NONE),
        new PeerContext.Guard(MemberSecurity.NONE, new RepeatedWarnings(event -> {})),
        lost -> {});
  }

  @BeforeEach
  void listen() throws IOException {
    door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void stop() throws IOException {
    door.close();
    threads.close();
  }

  private BlockingQueue<Probe> knock(long millis) {
    BlockingQueue<Probe> result = new LinkedBlockingQueue<>();
    new PortProbe(new HostPort("127.0.0.1", door.getLocalPort()), context, millis, result::add)
        .start();
    return result;
  }

  /** Accepts one connection and breaks it at once. */
  private void breakOne() throws IOException {
    try (Socket taken = door.accept()) {
      taken.setSoLinger(true, 0);
    }
  }

  @Test
  void aProcessThatDiesWhileItIsLookedAtIsFoundDead() throws Exception {
    BlockingQueue<Probe> result = knock(5000);
    breakOne();
    door.close();
    assertThat(result.poll(10, TimeUnit.SECONDS)).isEqualTo(Probe.REFUSED);
  }

  @Test
  void brokenConnectionsProveNothing() throws Exception {
    BlockingQueue<Probe> result = knock(600);
    Thread breaker =
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    while (true) {
                      breakOne();
                    }
                  } catch (IOException closed) {
                    // the test has ended
                  }
                });
    assertThat(result.poll(10, TimeUnit.SECONDS)).isEqualTo(Probe.UNKNOWN);
    door.close();
    breaker.join();
  }

  @Test
  void aProcessThatIsTooBusyToAcceptIsAlive() throws Exception {
    assertThat(knock(5000).poll(10, TimeUnit.SECONDS)).isEqualTo(Probe.ACCEPTED);
  }

  @Test
  void anUnknownHostNameProvesNothing() throws Exception {
    BlockingQueue<Probe> result = new LinkedBlockingQueue<>();
    new PortProbe(new HostPort("no-such-host.invalid", 1), context, 2000, result::add).start();
    assertThat(result.poll(20, TimeUnit.SECONDS)).isEqualTo(Probe.UNKNOWN);
  }
}
