// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapWriteConcern;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.SteadyWriter;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.types.Binary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: an initial sync that is interrupted on either side resumes. Method: processes that are
 * killed after part of the data has been copied, under constant writes; the files of the killed
 * member are compared with the amount of data that it copies after the restart.
 */
@Tag("release")
class ResumedCopyTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final int MEGABYTE = 1 << 20;
  private static final int DOCUMENT_BYTES = 4096;
  private static final int BATCH = 512;
  private static final double MAX_RESENT = 0.05;

  @TempDir private Path directory;

  private final RandomGenerator random = Seeds.random();

  @Test
  void aCopyGoesOnAfterARestartOfEitherSide() throws Exception {
    try (Scene scene = new Scene(160, 8)) {
      scene.begin();
      scene.killNewcomerAt(0.3);
      scene.killSourceAt(0.7);
      scene.conclude();
    }
  }

  @Test
  @Tag("soak")
  void twoGigabytesAreCopiedOnceThoughEitherSideIsKilledNearTheEnd() throws Exception {
    // the last tenth of the copy must last until the kill
    try (Scene scene = new Scene(Soak.scale(2048, 640), Soak.scale(400, 125))) {
      scene.begin();
      scene.killNewcomerAt(0.9);
      scene.complete();
      scene.wipe();
      scene.killSourceAt(0.9);
      scene.conclude();
    }
  }

  /** A set with one data-bearing member under writes, and a member that is added. */
  private final class Scene implements AutoCloseable {
    private final TestCluster set;
    private final TapClient client;
    private final SteadyWriter writer;
    private int newcomer;

    Scene(int megabytes, int collections) throws IOException {
      set = TestCluster.start(directory, SetShape.of(1).withParameter("syncdelay", 1));
      client = set.connect("&serverSelectionTimeoutMS=60000");
      load(megabytes, collections);
      TestCluster.await(
          "the data to be on disk", TIMEOUT, () -> size("base", 0) > megabytes * 0.9 * MEGABYTE);
      writer = new SteadyWriter(client, "w");
      SetChecks.awaitMore(writer);
    }

    /** Half of the data is in one collection with indexes, the rest in many collections. */
    private void load(int megabytes, int collections) {
      TapCollection<Document> large = collection("large");
      large.createIndex(new Document("n", 1));
      large.createIndex(new Document("group", 1).append("n", -1));
      long documents = (long) megabytes * MEGABYTE / DOCUMENT_BYTES;
      for (long done = 0; done < documents; done += BATCH) {
        long batch = done / BATCH;
        insert(batch % 2 == 0 ? large : collection("small" + batch % collections), done);
      }
    }

    private TapCollection<Document> collection(String name) {
      return client.database("test").collection(name).withWriteConcern(TapWriteConcern.W1);
    }

    private void insert(TapCollection<Document> into, long first) {
      List<Document> some = new ArrayList<>();
      for (int i = 0; i < BATCH; i++) {
        byte[] bytes = new byte[DOCUMENT_BYTES];
        random.nextBytes(bytes);
        some.add(
            new Document("n", first + i)
                .append("group", (first + i) % 97)
                .append("bytes", new Binary(bytes)));
      }
      into.insertMany(some);
    }

    void begin() throws IOException {
      newcomer = set.newMember();
      set.startMember(newcomer);
      Document config =
          set.admin(0, new Document("replSetGetConfig", 1)).get("config", Document.class);
      List<Document> members = new ArrayList<>(config.getList("members", Document.class));
      members.add(new Document("_id", 1).append("host", set.host(newcomer)));
      config.append("members", members).append("version", config.getInteger("version") + 1);
      set.admin(0, new Document("replSetReconfig", config));
    }

    private Document copy() {
      Document question = new Document("replSetGetStatus", 1).append("initialSync", 1);
      try {
        return set.admin(newcomer, question).get("initialSyncStatus", new Document());
      } catch (TapException silent) {
        return new Document();
      }
    }

    private long bytes(String field) {
      return copy().get(field, 0L);
    }

    private void awaitShare(double share) {
      TestCluster.await(
          "so much to be copied",
          TIMEOUT,
          () -> {
            Document copy = copy();
            assertThat(copy.containsKey("initialSyncEnd")).as("it was over too soon").isFalse();
            long all = copy.get("approxTotalDataSize", 0L);
            return all > 0 && copy.get("approxTotalBytesCopied", 0L) >= share * all;
          });
    }

    void killNewcomerAt(double share) throws IOException {
      awaitShare(share);
      set.process(newcomer).kill();
      long there = size("base.import", newcomer);
      set.startMember(newcomer);
      TestCluster.await("it to go on", TIMEOUT, () -> bytes("filesCopied", 0) > 0 || isDone());
      long kept = bytes("approxTotalBytesKept");
      tell("newcomer killed", there, there - kept);
      assertThat(there - kept).isLessThan((long) (there * MAX_RESENT) + 1);
    }

    private boolean isDone() {
      return copy().containsKey("initialSyncEnd");
    }

    private long bytes(String field, int otherwise) {
      return copy().get(field, Integer.valueOf(otherwise));
    }

    void killSourceAt(double share) throws IOException {
      awaitShare(share);
      long keptAtStart = bytes("approxTotalBytesKept");
      set.process(0).kill();
      set.startMember(0);
      complete();
      Document last = copy();
      long all = last.get("approxTotalDataSize", 0L);
      // everything beyond the missing part was copied twice or unnecessarily
      long resent = last.get("approxTotalBytesReceived", 0L) + keptAtStart - all;
      tell("source killed", all, resent);
      assertThat(resent).isBetween(0L, (long) (all * MAX_RESENT));
    }

    private void tell(String what, long bytes, long resent) {
      System.out.printf(
          Locale.ROOT,
          "%s: %d MB were there, %.1f MB (%.1f %%) were sent again%n",
          what,
          bytes / MEGABYTE,
          (double) resent / MEGABYTE,
          100.0 * resent / bytes);
    }

    void complete() {
      TestCluster.await(
          "the copy to end", TIMEOUT, () -> set.state(newcomer).equals("SECONDARY") && isDone());
    }

    void wipe() throws IOException {
      set.process(newcomer).kill();
      delete(set.dataDirectory(newcomer));
      set.startMember(newcomer);
    }

    void conclude() {
      complete();
      SetChecks.awaitMore(writer);
      SetChecks.conclude(set, client, writer, List.of(0, newcomer));
    }

    /** Total size of the files in a directory of a member. */
    private long size(String name, int member) {
      Path home = set.dataDirectory(member).resolve(name);
      if (!Files.exists(home)) {
        return 0;
      }
      try (Stream<Path> files = Files.list(home)) {
        return files.mapToLong(file -> file.toFile().length()).sum();
      } catch (IOException gone) {
        throw new UncheckedIOException(gone);
      }
    }

    private void delete(Path home) throws IOException {
      try (Stream<Path> files = Files.walk(home)) {
        for (Path each : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }

    @Override
    public void close() {
      writer.close();
      client.close();
      set.close();
    }
  }
}
