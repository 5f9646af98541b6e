// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.FieldCursor;
import io.tapdb.harness.set.NodeCpu.Times;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Soak;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: requests that nobody has thought of do not end or stall a member. Method: a set of three
 * with small heaps serves one {@link Round} after the other, each with the next seed. After each,
 * the members must have their roles, hold nothing for clients and have caught up. {@code -Dseed=N}
 * begins with that round, and {@code -Dminutes=M} sets the length of the soak form.
 */
class GeneratedOverloadsTest {
  private static final SetShape SHAPE =
      SetShape.of(3).withHeap(512).withParameter("javascriptEnabled", true);
  private static final long MAX_DISK_BYTES = 12L << 30;
  private static final int FEW_ROUNDS = 12;

  /** Commands that the grammar lacks on purpose. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          // they change the roles or the settings of members, as they should
          "shutdown",
          "configureFailPoint",
          "replSetAbortPrimaryCatchUp",
          "replSetCompare",
          "replSetFreeze",
          "replSetHeartbeat",
          "replSetInitiate",
          "replSetMaintenance",
          "replSetReconfig",
          "replSetRequestVotes",
          "replSetResizeOplog",
          "replSetStepDown",
          "replSetStepUp",
          "resync",
          // they name hosts
          "replSetSyncFrom",
          "replSetTestEgress",
          // steps of the dialogues of tools and members, which need the replies to the steps before
          "_backup",
          "_cloneRelay",
          "_forwardedAggregate",
          "_memoryDocuments",
          "_replSetCheckpoint",
          "_replSetCompareRange",
          "_replSetCompareResults",
          "_replSetHasEntries",
          "_replSetSurvey");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final Map<Integer, Integer> visitsByCode = new TreeMap<>();
  private TestCluster set;
  private List<Operator> members;
  private int primary;
  private boolean recordsArrays;

  /**
   * Always the same few rounds, or fewer on a slow machine. Other tests may keep a member from
   * running for longer than the usual election timeout.
   */
  @Test
  @Tag("release")
  void aMinuteOfGeneratedRequestsHarmsNoMember() throws IOException {
    recordsArrays = true;
    SetShape patient = SHAPE.withSetting("electionTimeoutMillis", 300_000);
    run(LargeArrays.recording(patient), 1, Duration.ofMinutes(1), FEW_ROUNDS);
  }

  @Test
  @Tag("soak")
  void anHourOfGeneratedRequestsHarmsNoMember() throws IOException {
    run(SHAPE, FEW_ROUNDS + 1, Soak.searchTime(), Integer.MAX_VALUE);
  }

  private void run(SetShape shape, long firstSeed, Duration length, int maxRounds)
      throws IOException {
    try (TestCluster started =
        TestCluster.start(directory, Operator.reportingFullHeaps(shape, directory))) {
      set = started;
      primary = set.awaitPrimary();
      members = IntStream.range(0, set.size()).mapToObj(i -> new Operator(set, i)).toList();
      set.awaitHealthy();
      checkCommandsAreCovered();
      members.get(primary).prepare(Round.DATA);
      long first = Long.getLong("seed", firstSeed);
      long seed = first;
      long end = System.nanoTime() + length.toNanos();
      try (Bystander bystander = new Bystander(members.get(primary).port(), () -> Times.NONE)) {
        do {
          play(seed++, bystander);
        } while (seed - first < maxRounds && System.nanoTime() < end);
      }
      System.out.printf("seeds %d to %d; visits by code: %s%n", first, seed - 1, visitsByCode);
      if (recordsArrays) {
        LargeArrays.of(set).checkAllGated();
      }
    }
  }

  private void checkCommandsAreCovered() {
    List<String> commands = new ArrayList<>();
    FieldCursor each = members.get(primary).run("{listCommands: 1}").get("commands").doc().fields();
    while (each.next()) {
      commands.add(each.name());
    }
    commands.removeAll(LEFT_OUT);
    Set<String> words = GrammarTest.words();
    assertThat(commands).as("commands that the grammar must have").allMatch(words::contains);
    assertThat(LEFT_OUT).noneMatch(words::contains);
  }

  private void play(long seed, Bystander bystander) {
    List<String> roles = roles();
    long shortages = shortages();
    long begun = System.nanoTime();
    Round round = new Round(seed, members, primary, bystander);
    try {
      round.run();
      round.checkAnswers();
      members.forEach(Operator::awaitIdle);
      members.get(primary).endSessionsAndCursors();
      Round.dropWhatWasMade(members.get(primary));
      members.forEach(Operator::clearUp);
      bystander.awaitWrites(1);
      set.awaitEqual();
      members.forEach(Operator::checkUnharmed);
      assertThat(roles()).isEqualTo(roles);
      assertThat(bytes(directory.toFile())).as("bytes on disk").isLessThan(MAX_DISK_BYTES);
    } catch (RuntimeException | AssertionError failure) {
      StringBuilder report = new StringBuilder("failed with -Dseed=" + seed + ": " + failure);
      report.append("\nthe members' logs and data are kept in ").append(directory);
      members.forEach(member -> report.append('\n').append(member.condition()));
      throw new AssertionError(report.append('\n').append(round).toString(), failure);
    }
    System.out.printf("seed %d took %d ms%n", seed, (System.nanoTime() - begun) / 1_000_000);
    Optional<String> refusal = bystander.takeRefusal();
    if (refusal.isPresent() || shortages() > shortages) {
      System.out.printf("seed %d: %s%n%s%n", seed, refusal.orElse("a heap was nearly full"), round);
    }
    round.answers().forEach(answer -> visitsByCode.merge(answer.code(), 1, Integer::sum));
  }

  private long shortages() {
    return members.stream().mapToLong(Operator::shortages).sum();
  }

  /** With the term, which shows an election that the same member has won. */
  private List<String> roles() {
    return members.stream()
        .map(member -> member.run("{replSetGetStatus: 1}"))
        .map(status -> "state " + status.get("myState") + " in term " + status.get("term"))
        .toList();
  }

  /** Files that vanish meanwhile count as empty. */
  private static long bytes(File file) {
    File[] content = file.listFiles();
    return content == null
        ? file.length()
        : Stream.of(content).mapToLong(GeneratedOverloadsTest::bytes).sum();
  }
}
