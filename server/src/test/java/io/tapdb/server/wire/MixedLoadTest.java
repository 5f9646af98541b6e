// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients of both protocols on one port at the same time. */
@Timeout(300)
@Tag("full")
class MixedLoadTest {
  private static final int OF_EACH = 500;

  @TempDir private Path directory;

  @Test
  void aThousandConnectionsOfBothKindsAreServedAlike() throws Exception {
    run(2);
  }

  @Test
  @Tag("soak")
  void aThousandConnectionsOfBothKindsAreServedAlikeForAMinute() throws Exception {
    run(Soak.scale(60, 15));
  }

  private void run(int seconds) throws Exception {
    AtomicLongArray done = new AtomicLongArray(2 * OF_EACH);
    try (RunningServer server = RunningServer.start(directory, Map.of());
        Clients clients = new Clients(server, OF_EACH);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> all = new ArrayList<>();
      long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      for (int i = 0; i < 2 * OF_EACH; i++) {
        int number = i;
        all.add(
            threads.submit(
                () -> {
                  do {
                    clients.writeAndRead(number, done.get(number));
                    done.incrementAndGet(number);
                  } while (System.nanoTime() < until);
                  return null;
                }));
      }
      for (Future<?> each : all) {
        each.get();
      }
      clients.agree(done);
    }
    fair(done, 0);
    fair(done, OF_EACH);
  }

  /** No client of one protocol is starved. */
  private static void fair(AtomicLongArray done, int from) {
    long[] counts = new long[OF_EACH];
    for (int i = 0; i < OF_EACH; i++) {
      counts[i] = done.get(from + i);
    }
    Arrays.sort(counts);
    assertThat(counts[0]).as("the slowest of %s", Arrays.toString(counts)).isPositive();
    assertThat(counts[0]).isGreaterThanOrEqualTo(counts[OF_EACH / 2] / 5);
  }

  /** Half of the clients use sockets, half gRPC channels. */
  private static final class Clients implements AutoCloseable {
    private final List<WireClient> sockets = new ArrayList<>();
    private final List<RawClient> channels = new ArrayList<>();

    Clients(RunningServer server, int ofEach) throws IOException {
      for (int i = 0; i < ofEach; i++) {
        sockets.add(new WireClient(server.port()));
        channels.add(server.client());
      }
    }

    void writeAndRead(int number, long round) throws Exception {
      String id = "'" + number + "-" + round + "'";
      run(number, "{insert: 'c', documents: [{_id: " + id + ", n: " + number + "}]}");
      Doc found = run(number, "{find: 'c', filter: {_id: " + id + "}}");
      assertThat(found.get("cursor").doc().get("firstBatch").doc().size()).isEqualTo(1);
    }

    private Doc run(int number, String command) throws Exception {
      return number < sockets.size()
          ? sockets.get(number).ok(command)
          : channels.get(number - sockets.size()).ok(command);
    }

    /** The final data is exactly what was written. */
    void agree(AtomicLongArray done) throws Exception {
      long written = 0;
      for (int i = 0; i < done.length(); i++) {
        written += done.get(i);
      }
      Doc counted = channels.getFirst().run("test", Json.parse("{count: 'c'}"));
      assertThat((long) counted.get("n").int32()).isEqualTo(written);
    }

    @Override
    public void close() throws IOException {
      for (WireClient each : sockets) {
        each.close();
      }
      channels.forEach(RawClient::close);
    }
  }
}
