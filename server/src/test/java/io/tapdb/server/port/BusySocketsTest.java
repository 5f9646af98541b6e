// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every request takes a millisecond. */
class BusySocketsTest {
  private static final int SOCKETS = 50;
  private static final int REQUESTS = 20;

  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final List<Integer> served = new ArrayList<>();
  private final BusySockets busy =
      new BusySockets(loop.eventLoop(), () -> TimeUnit.MILLISECONDS.toNanos(served.size()));

  private void pipeline(int socket) {
    SocketPacer pacer = new SocketPacer(busy);
    for (int i = 0; i < REQUESTS; i++) {
      if (pacer.mayStart()) {
        serve(socket);
      } else {
        pacer.inNextTurn(() -> serve(socket));
      }
    }
    pacer.endOfReading();
  }

  private void serve(int socket) {
    served.add(socket);
    loop.advanceTimeBy(1, TimeUnit.MILLISECONDS);
  }

  @Test
  void aRoundOfTheLoopHasOneTurnHoweverManySocketsWait() {
    IntStream.range(0, SOCKETS).forEach(this::pipeline);
    for (int socket = 0; socket < SOCKETS; socket++) {
      int before = served.size();
      loop.runScheduledPendingTasks();
      assertThat(served.subList(before, served.size())).hasSize(4).containsOnly(socket);
    }
    IntStream.range(0, SOCKETS * REQUESTS).forEach(round -> loop.runScheduledPendingTasks());
    assertThat(served).hasSize(SOCKETS * REQUESTS);
    assertThat(busy.isEmpty()).isTrue();
  }

  @Test
  void onlyAFewRequestsPassThoseWhoWait() {
    pipeline(0);
    pipeline(1);
    assertThat(served).filteredOn(socket -> socket == 1).hasSize(3);
  }
}
