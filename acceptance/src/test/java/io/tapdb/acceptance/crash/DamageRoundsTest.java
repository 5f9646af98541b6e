// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Seeds;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a set heals from damage to any file, and clients that retry notice nothing. Method: under
 * load, a random file of a random member, running or killed, gets a flipped bit, is cut or is
 * deleted. After a scrub the set must be whole; in the end every write must be there once.
 */
class DamageRoundsTest {
  private static final int DOCUMENTS = 2000;
  private static final String PAD = "x".repeat(500);
  private static final int CLIENTS = 2;
  private static final List<String> PARTS =
      List.of("base", "base", "base", "oplog", "oplog", "local", "");
  private static final List<Harm> HARMS = List.of(Harm.FLIP, Harm.FLIP, Harm.CUT, Harm.DELETE);

  private enum Harm {
    FLIP,
    CUT,
    DELETE
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final RandomGenerator random = Seeds.random();

  /** Apart, because how often it is asked depends on timing. */
  private final RandomGenerator places = Seeds.random(random.nextLong());

  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final List<Thread> clients = new ArrayList<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean over;
  private TestCluster set;

  /** The first round is sure to need a copy. */
  @Test
  @Tag("release")
  void twoRounds() throws Exception {
    run(2);
  }

  @Test
  @Tag("soak")
  void manyRounds() throws Exception {
    run(Integer.getInteger("rounds", Soak.scale(100, 8)));
  }

  private void run(int rounds) throws Exception {
    SetShape shape =
        SetShape.of(3)
            .withParameter("syncdelay", 1)
            .withParameter("scrubMBPerSec", 10_000)
            .withParameter("maxHealingsPerDay", 1000);
    try (TestCluster started = TestCluster.start(directory, shape);
        TapClient client = started.connect("&w=majority")) {
      set = started;
      TapCollection<Document> counters = client.database("test").collection("c");
      counters.insertMany(
          IntStream.range(0, DOCUMENTS)
              .mapToObj(id -> new Document("_id", id).append("n", 0L).append("pad", PAD))
              .toList());
      set.awaitHealthy();
      set.awaitEqual();
      try {
        load(counters);
        healPrimary();
        for (int round = 1; round < rounds; round++) {
          round(round);
        }
      } finally {
        over = true;
        for (Thread each : clients) {
          each.join();
        }
      }
      compare(counters);
    }
  }

  /** Each client writes, and reads from the primary and from a secondary. */
  private void load(TapCollection<Document> counters) {
    TapCollection<Document> ofSecondary =
        counters.withReadPreference(TapReadPreference.SECONDARY_PREFERRED);
    for (int client = 0; client < CLIENTS; client++) {
      repeat(
          id -> {
            Document key = new Document("_id", id);
            counters.updateOne(key, new Document("$inc", new Document("n", 1)));
            acknowledged.incrementAndGet();
            assertThat(counters.findOne(key)).containsEntry("pad", PAD);
            assertThat(ofSecondary.findOne(key)).containsEntry("pad", PAD);
          });
    }
  }

  private void repeat(IntConsumer request) {
    RandomGenerator own = Seeds.random(random.nextLong());
    Runnable loop =
        () -> {
          while (!over) {
            try {
              request.accept(own.nextInt(DOCUMENTS));
            } catch (TapException | AssertionError failed) {
              errors.add(failed.toString());
            }
          }
        };
    clients.add(Thread.ofPlatform().name("client").start(loop));
  }

  /** A compaction may delete the table before anything reads it; then another is damaged. */
  private void healPrimary() {
    int member = set.awaitPrimary();
    while (healings(member) == 0) {
      awaitWhole(member, harm(() -> largestTable(member), Harm.FLIP));
    }
  }

  private void round(int round) throws IOException {
    int member = random.nextInt(set.size());
    boolean whileDown = random.nextInt(3) == 0;
    String part = PARTS.get(random.nextInt(PARTS.size()));
    // segments are few among the files of the oplog, and matter most
    String suffix = part.equals("oplog") && random.nextBoolean() ? ".log" : "";
    Harm how = HARMS.get(random.nextInt(HARMS.size()));
    if (whileDown) {
      set.process(member).kill();
    }
    String harm = harm(() -> anyOf(files(member, part, suffix)), how);
    System.out.printf("round %d: m%d, %s: %s%n", round, member, whileDown ? "down" : "up", harm);
    if (whileDown) {
      set.startMember(member);
    }
    awaitWhole(member, harm);
  }

  private void awaitWhole(int member, String harm) {
    TestCluster.await("m" + member + " to be sound after " + harm, () -> isSound(member));
    for (int each = 0; each < set.size(); each++) {
      int other = each;
      TestCluster.await("m" + other + " to serve", () -> serves(other));
    }
    set.awaitPrimary();
    long before = acknowledged.get();
    TestCluster.await("writes to go on", () -> acknowledged.get() > before);
    System.out.printf("  whole again; %d healings since its start%n", healings(member));
    assertThat(errors).as("errors of clients").isEmpty();
  }

  private long healings(int member) {
    return set.admin(member, new Document("serverStatus", 1))
        .get("damage", Document.class)
        .getLong("healings");
  }

  private Document status(int member, String section) {
    try {
      return set.admin(member, new Document("serverStatus", 1)).get(section, Document.class);
    } catch (TapException reopening) {
      assertThat(set.isAlive(member)).as("m%d is alive; see %s", member, set.log(member)).isTrue();
      return new Document();
    }
  }

  private boolean serves(int member) {
    return status(member, "damage").getInteger("count", 1) == 0
        && List.of("PRIMARY", "SECONDARY").contains(set.state(member));
  }

  /** Whether a whole scrub finds nothing. */
  private boolean isSound(int member) {
    try {
      if ("notNeeded".equals(status(member, "damage").getString("healing"))) {
        // such a file stays until the oplog drops it, or an operator does
        set.admin(member, new Document("resync", 1));
      }
      if (!serves(member)) {
        return false;
      }
      set.admin(member, new Document("scrub", 1));
    } catch (TapException reopening) {
      return false;
    }
    TestCluster.await(
        "the scrub to end",
        () -> status(member, "scrub").get("running") instanceof Number n && n.intValue() == 0);
    Document last = status(member, "scrub").get("last", new Document());
    return last.get("damagedFiles") instanceof Number n && n.intValue() == 0 && serves(member);
  }

  private List<Path> files(int member, String part, String suffix) {
    try (Stream<Path> found = Files.list(set.dataDirectory(member).resolve(part))) {
      return found
          .filter(file -> Files.isRegularFile(file) && !file.endsWith("tapdb.lock"))
          .filter(file -> file.toString().endsWith(suffix) && file.toFile().length() > 0)
          .sorted()
          .toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** A member of a set has none until it has flushed what a majority has committed. */
  private Optional<Path> largestTable(int member) {
    return files(member, "base", ".sst").stream()
        .max(Comparator.comparingLong(file -> file.toFile().length()));
  }

  private Optional<Path> anyOf(List<Path> files) {
    return files.stream().skip(places.nextInt(Math.max(files.size(), 1))).findFirst();
  }

  /** Waits for a file that is still there when it is opened; returns what was done. */
  private String harm(Supplier<Optional<Path>> choice, Harm how) {
    AtomicReference<String> done = new AtomicReference<>();
    TestCluster.await(
        "a file to damage",
        () -> {
          choice.get().map(file -> harm(file, how)).ifPresent(done::set);
          return done.get() != null;
        });
    return done.get();
  }

  private String harm(Path file, Harm how) {
    try (FileChannel open = FileChannel.open(file, READ, WRITE)) {
      // a segment is mostly empty, but its first megabyte is in use
      long at = places.nextLong(Math.clamp(open.size(), 1, 1 << 20));
      switch (how) {
        case DELETE -> Files.delete(file);
        case CUT -> open.truncate(at);
        case FLIP -> {
          ByteBuffer one = ByteBuffer.allocate(1);
          open.read(one, at);
          one.put(0, (byte) (one.get(0) ^ (1 << places.nextInt(8))));
          open.write(one.clear(), at);
        }
      }
      return how + " " + name(file) + " at " + at;
    } catch (NoSuchFileException gone) {
      return null;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private String name(Path file) {
    return directory.relativize(file).toString();
  }

  private void compare(TapCollection<Document> counters) {
    assertThat(errors).as("errors of clients").isEmpty();
    set.awaitEqual();
    long sum = 0;
    for (Document each : counters.find()) {
      sum += each.getLong("n");
    }
    assertThat(sum).isEqualTo(acknowledged.get());
    for (int member = 1; member < set.size(); member++) {
      assertThat(set.hash(member, "test")).isEqualTo(set.hash(0, "test"));
    }
  }
}
