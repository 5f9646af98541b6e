// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRules;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.replica.changestream.Watching;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.sync.Progress;
import io.tapdb.sim.PlantedFaults;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.set.SetSimulation.Feature;
import io.tapdb.testkit.Mutant;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs. Method: one fault is planted in all members, and the invariant
 * that it breaks has to fail within a few seeds.
 */
@Tag("release")
class PlantedBugsTest {
  private static final int SEEDS = Integer.getInteger("planted", 60);
  private static final int SECONDS = 120;
  private static final String SYNC = "io.tapdb.replica.sync.";

  @Test
  void votingTwiceInATermIsFound() {
    assertFound(3, PlantedFaults.votingTwice(), "OneVotePerTerm", "OneLeaderPerTerm");
  }

  @Test
  void forgettingTheVoteAtARestartIsFound() {
    Strategies forgetful = Strategies.HONEST.with(PlantedBugsTest::forgetVote);
    // the term is forgotten too, so entries of a replaced primary are accepted
    assertFound(23, forgetful, "OneVotePerTerm", "OneLeaderPerTerm", "LeaderHasAllCommitted");
  }

  /** It votes as if it had never had an entry. */
  @Test
  void aHealingMemberThatVotesTooEarlyIsFound() {
    Mutant hasty = Mutant.of(VoteRules.class, "lostOrNew && candidate.term() > 0", "false");
    assertFound(3, hasty, Feature.DAMAGE, "LeaderHasAllCommitted");
  }

  @Test
  void aWipedMemberThatVotesOnceItHasCopiedAnySourceIsFound() {
    Mutant hasty = Mutant.of(VoteRules.class, "voter.lastVote().isForgotten()", "false");
    assertFound(24, hasty, "LeaderHasAllCommitted", "OneLeaderPerTerm");
  }

  @Test
  void aCopyThatIsNotVerifiedIsFound() {
    Mutant trusting = Mutant.of(SYNC + "CopyRun", "unverified.put(file.name(), file.bytes());", "");
    assertFound(5, trusting, Feature.DAMAGE, "Fault");
  }

  /** What a failed sync left readable is regarded as durable at the next start. */
  @Test
  void trustingTheCacheAfterARestartIsFound() {
    assertFound(23, Strategies.HONEST.with(MemoryDisk::skipEqualWrites), "DurableIsOnDisk");
  }

  private static void forgetVote(MemoryDisk disk) throws IOException {
    VoteRecord last = new MemberFiles(disk).vote();
    if (last.term() >= 0) {
      // the object that has read the vote would refuse an earlier one
      new MemberFiles(disk).store(new VoteRecord(last.term() - 1, 0));
    }
  }

  @Test
  void committingAnEntryOfAnOlderTermByCountIsFound() {
    Mutant counting =
        Mutant.of(Progress.class, "onMajority, firstOwn)", "onMajority, OpTime.NULL)");
    assertFound(1, counting, "CommitIsOnMajority");
  }

  @Test
  void countingReportsOfAnOlderTermIsFound() {
    Mutant lenient =
        Mutant.of(Progress.class, "return Quorum.counts(term, leadTerm);", "return true;");
    assertFound(26, lenient, "CommitIsOnMajority", "LeaderHasAllCommitted", "LogMatching");
  }

  @Test
  void acknowledgingMajorityWritesAtOneMemberIsFound() {
    assertFound(1, PlantedFaults.committingAlone(), "CommitIsOnMajority");
  }

  @Test
  void answeringALinearizableReadAtOnceIsFound() {
    assertFound(
        39,
        settings ->
            settings
                .with(SetSimulation.Feature.TWO_PRIMARIES)
                .withStrategies(receiving(PlantedBugsTest::withoutLinearizable)),
        "Linearizability");
  }

  @Test
  void flushingWhatIsNotCommittedIsFound() {
    Mutant hasty =
        Mutant.of(SYNC + "CommitPoint", "earlier(committed, ", "earlier(own.durable(), ")
            // change streams would show it before it is flushed
            .and(Watching.class, "progress::stable", "() -> io.tapdb.oplog.OpTime.NULL");
    assertFound(1, hasty, "OnlyCommittedIsFlushed");
  }

  private static Mutant rollingBackToTheLastFlush() {
    return Mutant.of(
        SYNC + "Rollback",
        "RollbackRun(context, found.common())",
        "RollbackRun(context, found.own().kept())");
  }

  @Test
  void cuttingOffWhatIsStableIsStoppedByTheMember() {
    rollingBackToTheLastFlush().run(PlantedBugsTest::assertAMemberStopsTheCut);
  }

  private static void assertAMemberStopsTheCut() {
    // a member that has not heard of the commit point cannot notice, and only the simulator does
    Optional<String> found =
        LongStream.rangeClosed(3, SEEDS)
            .mapToObj(seed -> SetSimulation.Settings.of(seed).withSeconds(SECONDS))
            .map(PlantedBugsTest::violationOf)
            .filter(violation -> violation != null && !violation.invariant().equals("LogMatching"))
            .map(Violation::getMessage)
            .findFirst();
    assertThat(found.orElseThrow()).contains("a rollback truncates no stable entry");
  }

  /** The member's own check is broken too, so that the simulator has to find it. */
  @Test
  void cuttingOffWhatIsCommittedIsFound() {
    Mutant unchecked =
        rollingBackToTheLastFlush()
            .and(SYNC + "Rollback", "committed.isAfter(found.common())", "false")
            .and(SYNC + "RollbackRun", "entry.isAfter(common)", "false");
    assertFound(1, unchecked, "LogMatching");
  }

  @Test
  void doingAgainWhatWasDoneIsFound() {
    assertFound(receiving(PlantedBugsTest::withoutNumber), "ExactlyOnce");
  }

  @Test
  void readingBeforeTheTimeThatAClientKnowsIsFound() {
    assertFound(5, receiving(PlantedBugsTest::withoutTime), "Causality");
  }

  /** Members that receive a changed request. */
  private static Strategies receiving(UnaryOperator<byte[]> instead) {
    return Strategies.HONEST.receiving(
        node ->
            (connection, database, bytes, sink) ->
                node.dispatch(connection, database, instead.apply(bytes), sink));
  }

  private static byte[] withoutTime(byte[] command) {
    DocWriter rest = new DocWriter();
    FieldCursor field = new Doc(command).fields();
    while (field.next()) {
      if (field.nameIs("readConcern") && field.value().isDocument()) {
        rest.put("readConcern", without("afterClusterTime", field.value().doc()));
      } else {
        rest.copy(field);
      }
    }
    return rest.build().toByteArray();
  }

  private static byte[] withoutLinearizable(byte[] command) {
    Doc request = new Doc(command);
    Value concern = request.get("readConcern");
    boolean asks =
        concern.isDocument() && concern.doc().get("level").sameBytes(Value.of("linearizable"));
    return asks ? without("readConcern", request).toByteArray() : command;
  }

  private static byte[] withoutNumber(byte[] command) {
    Doc request = new Doc(command);
    return request.has("autocommit") ? command : without("txnNumber", request).toByteArray();
  }

  private static Doc without(String name, Doc document) {
    DocWriter rest = new DocWriter();
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!field.nameIs(name)) {
        rest.copy(field);
      }
    }
    return rest.build();
  }

  /** Runs seeds on a faulty product, from the one that found the fault last. */
  static void assertFound(long lastKnown, Mutant faulty, String... invariants) {
    faulty.run(() -> assertFound(lastKnown, Strategies.HONEST, invariants));
  }

  /** The same in runs with a feature. */
  static void assertFound(long lastKnown, Mutant faulty, Feature feature, String... invariants) {
    faulty.run(() -> assertFound(lastKnown, settings -> settings.with(feature), invariants));
  }

  /** Runs seeds until one of these invariants does not hold. */
  static void assertFound(Strategies strategies, String... invariants) {
    assertFound(1, strategies, invariants);
  }

  static void assertFound(long lastKnown, Strategies strategies, String... invariants) {
    assertFound(
        lastKnown,
        settings -> settings.withSeconds(SECONDS).withStrategies(strategies),
        invariants);
  }

  /** The same for runs with these changes of the usual settings. */
  static void assertFound(UnaryOperator<SetSimulation.Settings> change, String... invariants) {
    assertFound(1, change, invariants);
  }

  /**
   * The same, beginning with the seed that found the bug last. A change of the product may move the
   * bug to another seed, which only costs time; the output names it.
   */
  static void assertFound(
      long lastKnown, UnaryOperator<SetSimulation.Settings> change, String... invariants) {
    for (long tried = 0; tried < SEEDS; tried++) {
      long seed = (lastKnown - 1 + tried) % SEEDS + 1;
      SetSimulation.Settings settings = change.apply(SetSimulation.Settings.of(seed));
      Violation violation = violationOf(settings);
      if (violation != null) {
        System.out.println("found by seed " + seed + ": " + violation.getMessage());
        assertThat(Set.of(invariants)).as(violation.getMessage()).contains(violation.invariant());
        assertThat(violation).hasMessageContaining("tapdb sim --seed " + seed + " --members 0");
        return;
      }
    }
    throw new AssertionError("not found in " + SEEDS + " seeds");
  }

  private static Violation violationOf(SetSimulation.Settings settings) {
    return catchThrowableOfType(Violation.class, () -> SetSimulation.run(settings));
  }
}
