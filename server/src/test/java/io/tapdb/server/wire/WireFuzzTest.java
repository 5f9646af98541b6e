// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static io.tapdb.server.wire.WireClient.body;
import static io.tapdb.server.wire.WireClient.checked;
import static io.tapdb.server.wire.WireClient.command;
import static io.tapdb.server.wire.WireClient.join;
import static io.tapdb.server.wire.WireClient.packed;
import static io.tapdb.server.wire.WireClient.section;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random and damaged messages, while other clients use the same node. */
class WireFuzzTest {
  private static final long SHORT_SECONDS = 3;
  private static final int SOAK_SECONDS = 600;
  private static final long LEAK_BYTES = 64L << 20;

  private static final String[] COMMANDS = {
    "{ping: 1}",
    "{hello: 1, compression: ['zstd']}",
    "{find: 'f', filter: {a: {$gt: 1}}, batchSize: 2}",
    "{insert: 'f', documents: [{a: 1}, {a: 2}]}",
    "{update: 'f', updates: [{q: {a: 1}, u: {$inc: {a: 1}}}]}",
    "{aggregate: 'f', pipeline: [{$match: {a: 1}}], cursor: {}}",
    "{getMore: {$numberLong: '1'}, collection: 'f'}",
  };

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void noBytesDisturbOthers() throws Exception {
    run(SHORT_SECONDS);
  }

  @Test
  @Tag("soak")
  void noBytesDisturbOthersForTenMinutes() throws Exception {
    run(Soak.scale(SOAK_SECONDS, 30));
  }

  private void run(long seconds) throws Exception {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    try (RunningServer server = RunningServer.start(directory, Map.of());
        WireClient bystander = new WireClient(server.port())) {
      bystander.ok("{insert: 'mine', documents: [{_id: 1}]}");
      long before = RunningServer.networkBufferBytes();
      for (long seed = 1; System.nanoTime() < until; seed++) {
        RandomGenerator random = Seeds.random(seed);
        try (WireClient client = new WireClient(server.port())) {
          client.send(messages(random));
        } catch (IOException closedByServer) {
          // the server may close the connection
        }
        Doc found = bystander.ok("{find: 'mine'}");
        assertThat(found.get("cursor").doc().get("firstBatch").doc().size())
            .as("after seed %s", seed)
            .isEqualTo(1);
      }
      assertThat(RunningServer.networkBufferBytes() - before)
          .as("memory that was not given back")
          .isLessThan(LEAK_BYTES);
    }
    assertThat(Files.readString(directory.resolve("log")))
        .contains("A connection was closed because of what it sent")
        .doesNotContain("A command failed in a way it should not")
        .doesNotContain("A connection was closed because it could not be served")
        .doesNotContain("LEAK");
  }

  private static byte[] messages(RandomGenerator random) throws IOException {
    byte[] all = new byte[0];
    int count = random.nextInt(1, 5);
    for (int i = 0; i < count; i++) {
      all = join(all, damaged(message(random), random));
    }
    return all;
  }

  private static byte[] message(RandomGenerator random) throws IOException {
    if (random.nextInt(10) == 0) {
      byte[] noise = new byte[random.nextInt(1, 200)];
      random.nextBytes(noise);
      return noise;
    }
    Doc command = command(COMMANDS[random.nextInt(COMMANDS.length)], "test");
    int flags = random.nextInt(8) == 0 ? OpMsg.EXHAUST_ALLOWED : random.nextInt(4) & 2;
    byte[] message =
        switch (random.nextInt(4)) {
          case 0 -> checked(1, body(1, command));
          case 1 ->
              WireClient.message(
                  1,
                  Header.OP_MSG,
                  join(
                      body(flags, command("{insert: 'f'}", "test")),
                      section("documents", Json.parse("{x: 1}"), Json.parse("{x: 2}"))));
          default -> WireClient.message(1, Header.OP_MSG, body(flags, command));
        };
    return random.nextBoolean()
        ? message
        : packed(message, List.of(Compression.values()).get(random.nextInt(4)));
  }

  private static byte[] damaged(byte[] message, RandomGenerator random) {
    int way = random.nextInt(4);
    if (way == 0) {
      return Arrays.copyOf(message, random.nextInt(1, message.length + 1));
    }
    int changes = way == 1 ? 0 : random.nextInt(1, 8);
    for (int i = 0; i < changes; i++) {
      // the header and the bytes after it matter most
      int range = random.nextBoolean() ? message.length : Math.min(32, message.length);
      message[random.nextInt(range)] = (byte) random.nextInt();
    }
    return message;
  }
}
