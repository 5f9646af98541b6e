// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.against;

import io.tapdb.harness.load.Orders;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.harness.set.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;

/** An idle primary of one build, whose data that build copies again and again. */
final class CopiedSet implements AutoCloseable {
  private static final int PRIMARY = 0;
  private static final int JOINING = 1;
  private static final String LOG_COPIED = "7310331";
  private static final String LOG_RELEASED = "7310321";
  private static final Duration LONGEST = Duration.ofMinutes(10);

  /** Looking more often would take the processors from the copy. */
  private static final Duration LOOK = Duration.ofMillis(200);

  private final TestCluster set;
  private final String launcher;
  private final Path backup;

  CopiedSet(Path directory, String launcher) throws IOException {
    Document withoutVote = new Document("priority", 0).append("votes", 0);
    this.set =
        TestCluster.start(directory, SetShape.of(2).withDuty(JOINING, withoutVote), launcher);
    this.launcher = launcher;
    this.backup = directory.resolve("backup");
  }

  /** Stores so many documents of 4,096 bytes that hardly compress. */
  void load(int documents) throws IOException {
    set.awaitHealthy();
    emptyJoiningMember();
    new Orders(false).insert(set.direct(PRIMARY), documents);
    set.admin(PRIMARY, new Document("fsync", 1));
  }

  /** The milliseconds of a backup into an empty directory, without the start of the tool. */
  double backup() throws IOException, InterruptedException {
    double seconds =
        ToolProcess.runThrough(launcher, "backup", set.uri(""), "--dir", backup).reportedSeconds();
    NodeUnderTest.delete(backup);
    return 1e3 * seconds;
  }

  /** The milliseconds in which a new member has the data in place, as it logs them. */
  double initialSync() throws IOException {
    int before = logged(PRIMARY, LOG_RELEASED).size();
    set.startMember(JOINING);
    // a source keeps only a few checkpoints for members that have gone
    if (!Waiting.holdsWithin(LONGEST, LOOK, () -> logged(PRIMARY, LOG_RELEASED).size() > before)) {
      throw new IllegalStateException("an initial sync does not end");
    }
    TestCluster.await("a secondary", () -> set.state(JOINING).equals("SECONDARY"));
    emptyJoiningMember();
    Document copied = Document.parse(logged(JOINING, LOG_COPIED).getLast());
    return copied.get("attr", Document.class).get("durationMillis", Number.class).doubleValue();
  }

  private List<String> logged(int member, String id) {
    try (Stream<String> lines = Files.lines(set.log(member))) {
      return lines.filter(line -> line.contains("\"id\": " + id)).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void emptyJoiningMember() throws IOException {
    set.process(JOINING).kill();
    NodeUnderTest.delete(set.dataDirectory(JOINING));
  }

  @Override
  public void close() {
    set.close();
  }
}
