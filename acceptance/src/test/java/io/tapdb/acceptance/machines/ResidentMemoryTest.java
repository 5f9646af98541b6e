// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.IndexOptions;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Goal: with ten times as much data as {@code --memoryMB}, a node stays within that number. {@code
 * -Ddata.percent=N} loads only a part of those data.
 */
@Tag("soak")
@EnabledOnOs(OS.LINUX)
class ResidentMemoryTest {
  private static final int BATCH = 1000;
  private static final int READERS = 4;

  @TempDir private Path directory;
  private final AtomicLong peakKilobytes = new AtomicLong();

  @ParameterizedTest
  @ValueSource(ints = {1024, 2048})
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aNodeStaysWithinItsMemory(int megabytes) throws Exception {
    // a tenth is still as much as the node's memory
    int percent = Integer.getInteger("data.percent", Soak.scale(100, 10));
    // of a kilobyte each
    int documents = megabytes * 1024 / 10 * percent;
    try (ChildProcess node = start(megabytes);
        MongoClient client = MongoClients.create("mongodb://127.0.0.1:" + node.port());
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      var sampling =
          timer.scheduleWithFixedDelay(() -> sample(node.pid()), 0, 20, TimeUnit.MILLISECONDS);
      MongoDatabase database = client.getDatabase("test");
      MongoCollection<Document> collection = database.getCollection("c");

      load(collection, documents);
      check("loading", megabytes);
      collection.createIndex(new Document("k", 1));
      collection.createIndex(new Document("u", 1), new IndexOptions().unique(true));
      check("building indexes", megabytes);
      IntStream.range(0, READERS).parallel().forEach(seed -> read(collection, documents, seed));
      check("reading", megabytes);
      backUp(node.port());
      check("the backup", megabytes);

      assertThat(sampling.isDone()).as("sampling has failed").isFalse();
      Document memory =
          database.runCommand(new Document("serverStatus", 1)).get("memory", Document.class);
      assertThat(memory.get("backstop", Document.class).getLong("shortages")).isZero();
    }
  }

  private ChildProcess start(int megabytes) throws IOException {
    List<String> command = NodeUnderTest.command("", "start");
    command.addAll(List.of("--dbpath", directory.resolve("data").toString(), "--port", "0"));
    command.addAll(List.of("--oplogSize", "990", "--memoryMB", Integer.toString(megabytes)));
    return ChildProcess.start(command, Map.of(), "Waiting for connections");
  }

  private void sample(long pid) {
    try {
      long kilobytes =
          Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
              .filter(line -> line.startsWith("RssAnon:") || line.startsWith("RssShmem:"))
              .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
              .sum();
      peakKilobytes.accumulateAndGet(kilobytes, Math::max);
    } catch (IOException gone) {
      throw new AssertionError("the node has ended", gone);
    }
  }

  private void check(String phase, int megabytes) {
    long peak = peakKilobytes.get();
    System.out.println("After " + phase + ": at most " + (peak >> 10) + " of " + megabytes + " MB");
    assertThat(peak).as("resident KiB after %s", phase).isBetween(1L, megabytes * 1024L);
  }

  private static void load(MongoCollection<Document> collection, int documents) {
    SplittableRandom random = new SplittableRandom(1);
    for (int first = 0; first < documents; first += BATCH) {
      List<Document> batch = new ArrayList<>();
      for (int id = first; id < Math.min(first + BATCH, documents); id++) {
        // random, so that compression does not shrink the data
        byte[] pad = new byte[984];
        random.nextBytes(pad);
        batch.add(
            new Document("_id", id)
                .append("k", random.nextInt(documents))
                .append("u", (long) Integer.reverse(id))
                .append("pad", pad));
      }
      collection.insertMany(batch);
    }
  }

  private static void read(MongoCollection<Document> collection, int documents, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    // with a block of 16 KiB for each document, the readers fetch more than all data
    for (int round = 0; round < documents / 10_000; round++) {
      List<Integer> keys = random.ints(100, 0, documents).distinct().boxed().toList();
      Document among = new Document("$in", keys);
      assertThat(collection.find(new Document("_id", among))).hasSize(keys.size());
      collection.find(new Document("k", among)).into(new ArrayList<>());
    }
  }

  private void backUp(int port) throws IOException, InterruptedException {
    List<String> command = NodeUnderTest.command("", "backup");
    command.addAll(List.of("tapdb://127.0.0.1:" + port, "--dir", directory + "/backup"));
    Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tool.waitFor()).as(said).isZero();
  }
}
