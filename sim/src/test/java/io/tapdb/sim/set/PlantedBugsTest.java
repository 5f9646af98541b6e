// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.commands.SafetyRules;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRules;
import io.tapdb.election.Voter;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.VotingRule;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.changestream.StreamRules;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.sync.CommitRule;
import io.tapdb.replica.sync.CopyRule;
import io.tapdb.replica.sync.Progress;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.report.Violation;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs. Method: one rule is broken in all members, and the invariant that
 * this rule serves has to fail within a few seeds.
 */
@Tag("full")
class PlantedBugsTest {
  private static final int SEEDS = Integer.getInteger("planted", 60);
  private static final int SECONDS = 120;

  @Test
  void votingTwiceInATermIsFound() {
    VotingRule forgetful =
        (voter, request) ->
            VoteRules.answer(
                new Voter(
                    voter.config(),
                    voter.arbiter(),
                    voter.term(),
                    VoteRecord.NONE,
                    voter.lastWritten(),
                    voter.healthyPrimary()),
                request);
    assertFound(
        3,
        Strategies.HONEST.with(SafetyRules.SOUND.with(forgetful)),
        "OneVotePerTerm",
        "OneLeaderPerTerm");
  }

  @Test
  void forgettingTheVoteAtARestartIsFound() {
    Strategies forgetful = Strategies.HONEST.with(PlantedBugsTest::forgetVote);
    // the term is forgotten too, so entries of a replaced primary are accepted
    assertFound(5, forgetful, "OneVotePerTerm", "OneLeaderPerTerm", "LeaderHasAllCommitted");
  }

  /** It votes as if it had never had an entry. */
  @Test
  void aHealingMemberThatVotesTooEarlyIsFound() {
    VotingRule hasty =
        (voter, request) ->
            VoteRules.answer(
                new Voter(
                    voter.config(),
                    voter.arbiter(),
                    voter.term(),
                    voter.lastVote(),
                    voter.lastWritten().equals(OpTime.NULL)
                        ? request.lastWritten()
                        : voter.lastWritten(),
                    voter.healthyPrimary()),
                request);
    assertFoundWithDamage(1, SafetyRules.SOUND.with(hasty), "LeaderHasAllCommitted");
  }

  @Test
  void aCopyThatIsNotVerifiedIsFound() {
    CopyRule trusting = () -> false;
    assertFoundWithDamage(5, SafetyRules.SOUND.with(trusting), "Fault");
  }

  private static void assertFoundWithDamage(long lastKnown, SafetyRules rules, String invariant) {
    assertFound(
        lastKnown,
        settings ->
            settings
                .with(SetSimulation.Feature.DAMAGE)
                .withStrategies(Strategies.HONEST.with(rules)),
        invariant);
  }

  /** What a failed sync left readable is regarded as durable at the next start. */
  @Test
  void trustingTheCacheAfterARestartIsFound() {
    assertFound(13, Strategies.HONEST.with(MemoryDisk::skipEqualWrites), "DurableIsOnDisk");
  }

  private static void forgetVote(MemoryDisk disk) throws IOException {
    VoteRecord last = new MemberFiles(disk).vote();
    if (!last.equals(VoteRecord.NONE)) {
      // the object that has read the vote would refuse an earlier one
      new MemberFiles(disk).store(new VoteRecord(last.term() - 1, 0));
    }
  }

  @Test
  void committingAnEntryOfAnOlderTermByCountIsFound() {
    assertFound(
        new CommitRule() {
          @Override
          public OpTime advance(OpTime present, OpTime onMajority, OpTime firstOwn) {
            return onMajority.isAfter(present) ? onMajority : present;
          }
        },
        "CommitIsOnMajority");
  }

  @Test
  void countingReportsOfAnOlderTermIsFound() {
    CommitRule lenient =
        new CommitRule() {
          @Override
          public boolean counts(Progress.Row row, long leadTerm) {
            return true;
          }
        };
    assertFound(
        3,
        Strategies.HONEST.with(SafetyRules.SOUND.with(lenient)),
        "CommitIsOnMajority",
        "LeaderHasAllCommitted",
        "LogMatching");
  }

  @Test
  void acknowledgingMajorityWritesAtOneMemberIsFound() {
    assertFound(
        new CommitRule() {
          @Override
          public int needed(SetConfig config) {
            return 1;
          }
        },
        "CommitIsOnMajority");
  }

  @Test
  void answeringALinearizableReadAtOnceIsFound() {
    assertFound(
        10,
        settings ->
            settings
                .with(SetSimulation.Feature.TWO_PRIMARIES)
                .withStrategies(receiving(PlantedBugsTest::withoutLinearizable)),
        "Linearizability");
  }

  @Test
  void flushingWhatIsNotCommittedIsFound() {
    CommitRule hasty =
        new CommitRule() {
          @Override
          public OpTime stable(OpTime committed, OpTime durable, OpTime applied) {
            return durable.isAfter(applied) ? applied : durable;
          }
        };
    // change streams would show it before it is flushed
    StreamRules silent =
        new StreamRules() {
          @Override
          public OpTime shown(OpTime stable, OpTime published) {
            return OpTime.NULL;
          }
        };
    assertFound(SafetyRules.SOUND.with(hasty).with(silent), "OnlyCommittedIsFlushed");
  }

  @Test
  void cuttingOffWhatIsStableIsStoppedByTheMember() {
    CommitRule greedy =
        new CommitRule() {
          @Override
          public OpTime lastKept(OpTime common, OpTime flushed) {
            return flushed;
          }
        };
    Strategies planted = Strategies.HONEST.with(SafetyRules.SOUND.with(greedy));
    // a member that has not heard of the commit point cannot notice, and only the simulator does
    Optional<String> found =
        LongStream.rangeClosed(3, SEEDS)
            .mapToObj(
                seed ->
                    SetSimulation.Settings.of(seed).withSeconds(SECONDS).withStrategies(planted))
            .map(PlantedBugsTest::violationOf)
            .filter(violation -> violation != null && !violation.invariant().equals("LogMatching"))
            .map(Violation::getMessage)
            .findFirst();
    assertThat(found.orElseThrow()).contains("a rollback truncates no stable entry");
  }

  /** The member's own check is broken too, so that the simulator has to find it. */
  @Test
  void cuttingOffWhatIsCommittedIsFound() {
    assertFound(
        new CommitRule() {
          @Override
          public OpTime lastKept(OpTime common, OpTime flushed) {
            return flushed;
          }

          @Override
          public boolean allowsCut(OpTime keep, OpTime committed) {
            return true;
          }
        },
        "LogMatching");
  }

  @Test
  void doingAgainWhatWasDoneIsFound() {
    assertFound(receiving(PlantedBugsTest::withoutNumber), "ExactlyOnce");
  }

  @Test
  void readingBeforeTheTimeThatAClientKnowsIsFound() {
    assertFound(2, receiving(PlantedBugsTest::withoutTime), "Causality");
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

  private static void assertFound(CommitRule rule, String... invariants) {
    assertFound(SafetyRules.SOUND.with(rule), invariants);
  }

  private static void assertFound(SafetyRules rules, String... invariants) {
    assertFound(Strategies.HONEST.with(rules), invariants);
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
