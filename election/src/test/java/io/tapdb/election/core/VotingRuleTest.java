// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.VoteRecord;
import io.tapdb.election.VoteRequest;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Configs;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.NextConfig;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.Position;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

/** Member 0 of three as a voter and as a candidate. */
class VotingRuleTest {
  private static VoteReply reply(SingleCore bench) {
    return bench.only(Effect.AnswerVote.class).reply();
  }

  @Test
  void aVoteIsAnsweredOnceItIsDurable() {
    SingleCore bench = SingleCore.of(3).vote(7, false, 1, 2, false);
    VoteRecord record = bench.only(Effect.StoreVote.class).record();
    assertThat(record).isEqualTo(new VoteRecord(1, 2));
    assertThat(bench.has(Effect.AnswerVote.class)).isFalse();
    assertThat(bench.core.lastVote()).isEqualTo(record);
    bench.on(new Event.VoteStored(record));
    assertThat(bench.only(Effect.AnswerVote.class).token()).isEqualTo(7);
    assertThat(reply(bench)).isEqualTo(new VoteReply(1, true, "", SingleCore.FIRST));
  }

  @Test
  void whileAVoteIsOnItsWayToTheDiskNobodyElseGetsOne() {
    SingleCore bench = SingleCore.of(3).vote(7, false, 1, 2, false).vote(8, false, 1, 1, false);
    assertThat(bench.only(Effect.AnswerVote.class).token()).isEqualTo(8);
    assertThat(reply(bench).granted()).isFalse();
    assertThat(bench.has(Effect.StoreVote.class)).isFalse();
  }

  @Test
  void votesOfTwoTermsAreAnsweredEachWhenItIsDurable() {
    SingleCore bench = SingleCore.of(3).vote(7, false, 1, 2, false).vote(8, false, 2, 1, false);
    bench.on(new Event.VoteStored(new VoteRecord(1, 2)));
    assertThat(bench.only(Effect.AnswerVote.class).token()).isEqualTo(7);
    bench.on(new Event.VoteStored(new VoteRecord(2, 1)));
    assertThat(bench.only(Effect.AnswerVote.class).token()).isEqualTo(8);
  }

  @Test
  void aDryRunIsAnsweredAtOnceAndChangesNothing() {
    SingleCore bench = SingleCore.of(3).vote(7, true, 0, 2, false);
    assertThat(reply(bench).granted()).isTrue();
    assertThat(bench.core.term()).isZero();
    assertThat(bench.core.lastVote()).isEqualTo(VoteRecord.NONE);
  }

  @Test
  void whoVotedBeforeARestartDoesNotVoteAgain() {
    SingleCore bench =
        new SingleCore(
            NextConfig.initiated(Configs.ordinary(3)), 0, new VoteRecord(4, 1), SingleCore.FIRST);
    assertThat(bench.core.term()).isEqualTo(4);
    bench.vote(7, false, 4, 2, false);
    assertThat(reply(bench).reason()).contains("already voted for member 1 in term 4");
  }

  @Test
  void theTermsOfAnotherSetMeanNothing() {
    SingleCore bench = SingleCore.of(3);
    VoteRequest request =
        new VoteRequest("other", false, 99, 1, bench.config.version(), OpTime.of(9, 9, 9));
    bench.on(new Event.VoteAsked(7, new VoteMessage(request, false)));
    assertThat(reply(bench).granted()).isFalse();
    assertThat(bench.core.term()).isZero();
  }

  @Test
  void theTermsOfAnotherSetOfTheSameNameMeanNothing() {
    SetConfig plain = Configs.ordinary(3);
    SingleCore bench =
        SingleCore.of(plain.withSettings(plain.settings().withReplicaSetId(new ObjectId(1, 1))));
    VoteRequest request =
        new VoteRequest("rs", false, 99, 1, bench.config.version(), OpTime.of(9, 9, 9));
    bench.on(
        new Event.VoteAsked(7, new VoteMessage(request, false, Optional.of(new ObjectId(2, 2)))));
    assertThat(reply(bench).granted()).isFalse();
    assertThat(reply(bench).reason()).contains("another set of the same name");
    assertThat(bench.core.term()).isZero();
  }

  private static SingleCore forgetful() {
    return new SingleCore(
        NextConfig.initiated(Configs.ordinary(3)),
        0,
        new StartFacts(
            "rs",
            VoteRecord.abstention(0),
            LogPositions.at(new Position(SingleCore.FIRST, 1)),
            MemberState.STARTUP2,
            true));
  }

  @Test
  void whoseLogWasLostAndIsBeingFetchedVotesLikeOneWithoutAny() {
    SingleCore bench = forgetful();
    bench.wrote(OpTime.of(5, 1, 1)).vote(7, false, 2, 1, false);
    assertThat(reply(bench).reason()).contains("cannot know which it acknowledged");
    // it can serve reads, but may still lack entries that it acknowledged
    bench.on(new Event.DataStateChanged(MemberState.SECONDARY, false, false));
    bench.vote(8, false, 2, 1, false);
    assertThat(reply(bench).granted()).isFalse();
    bench.met().on(new Event.StepUpAsked(1, true));
    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("may lack entries");
    bench.on(new Event.DataStateChanged(MemberState.SECONDARY, false, true));
    bench.vote(9, false, 3, 1, false);
    bench.on(new Event.VoteStored(bench.only(Effect.StoreVote.class).record()));
    assertThat(reply(bench).granted()).isTrue();
  }

  @Test
  void whoseLogWasDamagedDoesNotTakeTheSetForANewOne() {
    SingleCore bench = forgetful();
    bench.on(new Event.FitnessChanged(OpTime.NULL, false)).vote(7, true, 2, 1, false);
    assertThat(reply(bench).granted()).isFalse();
    bench.on(new Event.FitnessChanged(OpTime.of(5, 1, 1), true)).vote(8, true, 2, 1, false);
    assertThat(reply(bench).granted()).isFalse();
    bench.on(Event.FitnessChanged.FULL).vote(9, true, 2, 1, false);
    assertThat(reply(bench).granted()).isTrue();
  }

  @Test
  void aForcedConfigurationLetsHimVoteWhoseLogWasLost() {
    SingleCore bench = forgetful();
    bench.wrote(OpTime.of(5, 1, 1));
    SetConfig forced = bench.config.withVersion(new ConfigVersion(70_000, ConfigVersion.NO_TERM));
    bench.on(new Event.ConfigInstalled(forced, 0));
    bench.config = forced;
    bench.vote(7, false, 2, 1, false);
    bench.on(new Event.VoteStored(bench.only(Effect.StoreVote.class).record()));
    assertThat(reply(bench).granted()).isTrue();
  }

  @Test
  void aMemberWithoutConfigurationDoesNotVote() {
    SingleCore bench =
        new SingleCore(
            NextConfig.initiated(Configs.ordinary(3)), -1, VoteRecord.NONE, SingleCore.FIRST);
    bench.vote(7, false, 1, 2, false);
    assertThat(reply(bench).granted()).isFalse();
    assertThat(bench.state()).isEqualTo(MemberState.REMOVED);
  }

  @Test
  void whoGrantedAVoteGivesTheCandidateTheWholeTime() {
    SingleCore bench = SingleCore.of(3).met();
    bench.after(9_900).met().vote(7, false, 1, 2, false);
    bench.after(9_900);
    assertThat(bench.has(Effect.AskVote.class)).isFalse();
    bench.met().after(2_000);
    assertThat(bench.has(Effect.AskVote.class)).isTrue();
  }

  @Test
  void whoHasMoreThanACandidateOfANewTermRunsInItsPlaceAtOnce() {
    SingleCore bench = SingleCore.of(3).leading();
    VoteRequest request =
        new VoteRequest("rs", false, 2, 1, bench.config.version(), SingleCore.FIRST);
    bench.on(new Event.VoteAsked(7, new VoteMessage(request, false)));
    assertThat(reply(bench).reason()).contains("older than");
    assertThat(bench.state()).isEqualTo(MemberState.SECONDARY);
    assertThat(bench.after(500).all(Effect.AskVote.class))
        .hasSize(2)
        .allMatch(ask -> ask.question().request().dryRun());
  }

  @Test
  void nobodyIsAskedInEarnestBeforeTheOwnVoteIsDurable() {
    SingleCore bench = SingleCore.of(3).met().on(new Event.StepUpAsked(1, false));
    assertThat(bench.all(Effect.AskVote.class))
        .hasSize(2)
        .allMatch(ask -> ask.question().request().dryRun() && ask.question().request().term() == 0);
    bench.answered(1, bench.all(Effect.AskVote.class).get(0).round(), true);
    assertThat(bench.only(Effect.StoreVote.class).record()).isEqualTo(new VoteRecord(1, 0));
    assertThat(bench.has(Effect.AskVote.class)).isFalse();
    bench.on(new Event.VoteStored(new VoteRecord(1, 0)));
    assertThat(bench.all(Effect.AskVote.class))
        .hasSize(2)
        .allMatch(
            ask -> !ask.question().request().dryRun() && ask.question().request().term() == 1);
  }

  @Test
  void aLateAnswerToTheDryRunIsNoVote() {
    SingleCore bench = SingleCore.of(5).met().on(new Event.StepUpAsked(1, false));
    long dry = bench.all(Effect.AskVote.class).get(0).round();
    bench.answered(1, dry, true).answered(2, dry, true);
    assertThat(bench.core.term()).isEqualTo(1);
    bench.answered(3, dry, true).answered(4, dry, true);
    bench.on(new Event.VoteStored(new VoteRecord(1, 0)));
    assertThat(bench.state()).isEqualTo(MemberState.SECONDARY);
    bench.answered(3, dry, true).answered(4, dry, true);
    assertThat(bench.state()).isEqualTo(MemberState.SECONDARY);
  }

  @Test
  void oneMemberCountsOnce() {
    SingleCore bench = SingleCore.of(5).campaigning();
    long round = bench.all(Effect.AskVote.class).get(0).round();
    bench.answered(1, round, true).answered(1, round, true);
    assertThat(bench.state()).isEqualTo(MemberState.SECONDARY);
    bench.answered(2, round, true);
    assertThat(bench.state()).isEqualTo(MemberState.PRIMARY);
  }

  @Test
  void whoDoesNotAnswerCountsAsARefusal() {
    SingleCore bench = SingleCore.of(3).campaigning();
    long round = bench.all(Effect.AskVote.class).get(0).round();
    bench.on(new Event.VoteFailed(1, round));
    assertThat(bench.has(Effect.Refuse.class)).isFalse();
    bench.on(new Event.VoteFailed(2, round));
    assertThat(bench.only(Effect.Refuse.class).refusal().kind())
        .isEqualTo(CoreRefusal.Kind.COMMAND_FAILED);
  }

  @Test
  void aCandidateGivesUpWhenTimeIsUp() {
    SingleCore bench = SingleCore.of(3).campaigning().after(10_000);
    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("in time");
  }

  @Test
  void aNewerTermEndsACandidacy() {
    SingleCore bench = SingleCore.of(3).campaigning();
    long round = bench.all(Effect.AskVote.class).get(0).round();
    bench.on(new Event.VoteAnswered(1, round, new VoteReply(5, false, "")));
    assertThat(bench.core.term()).isEqualTo(5);
    assertThat(bench.has(Effect.Refuse.class)).isTrue();
    bench.answered(2, round, true);
    assertThat(bench.state()).isEqualTo(MemberState.SECONDARY);
  }

  @Test
  void entriesThatAreGivenUpEndACandidacy() {
    SingleCore bench =
        SingleCore.of(3).met().wrote(SingleCore.SECOND).on(new Event.StepUpAsked(1, false));
    bench.wrote(SingleCore.FIRST);
    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("rolled back");
  }

  @Test
  void rollingBackEndsACandidacy() {
    SingleCore bench = SingleCore.of(3).met().on(new Event.StepUpAsked(1, false));
    bench.on(new Event.DataStateChanged(MemberState.ROLLBACK, false));
    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("ROLLBACK");
  }

  @Test
  void anotherConfigurationEndsACandidacy() {
    SingleCore bench = SingleCore.of(3).met().on(new Event.StepUpAsked(1, false));
    bench.on(new Event.ConfigInstalled(bench.config.withVersion(new ConfigVersion(2, 0)), 0));
    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("configuration");
  }

  @Test
  void whoCannotSeeAMajorityDoesNotRun() {
    SingleCore bench = SingleCore.of(3).after(20_000);
    assertThat(bench.has(Effect.AskVote.class)).isFalse();
    bench.on(new Event.StepUpAsked(1, false));
    assertThat(bench.only(Effect.Refuse.class).refusal().message()).contains("majority");
  }

  @Test
  void aMemberThatMayNotRunSaysWhy() {
    MemberOptions none = MemberOptions.ORDINARY.withPriority(0);
    SingleCore priority =
        SingleCore.of(Configs.of(none, MemberOptions.ORDINARY, MemberOptions.ORDINARY)).met();
    priority.on(new Event.StepUpAsked(1, false));
    assertThat(priority.only(Effect.Refuse.class).refusal().message()).contains("priority is 0");
    SingleCore frozen = SingleCore.of(3).met().on(new Event.FreezeAsked(1, 10));
    frozen.on(new Event.StepUpAsked(2, false));
    assertThat(frozen.only(Effect.Refuse.class).refusal().message()).contains("10000 ms");
    SingleCore empty =
        new SingleCore(NextConfig.initiated(Configs.ordinary(3)), 0, VoteRecord.NONE, OpTime.NULL);
    empty.met().on(new Event.StepUpAsked(1, false));
    assertThat(empty.only(Effect.Refuse.class).refusal().message()).contains("STARTUP2");
    SingleCore leaving = SingleCore.of(3).met().on(new Event.ShutdownAsked(1, 10, true));
    leaving.on(new Event.StepUpAsked(2, false));
    assertThat(leaving.only(Effect.Refuse.class).refusal().message()).contains("shutting down");
    SingleCore stale =
        SingleCore.of(3).met().on(new Event.DataStateChanged(MemberState.SECONDARY, true));
    stale.on(new Event.StepUpAsked(2, false));
    assertThat(stale.only(Effect.Refuse.class).refusal().message()).contains("RECOVERING");
  }

  @Test
  void theVoteOfTheArbiterKeepsAHealthyPrimary() {
    SingleCore bench =
        new SingleCore(
            NextConfig.initiated(
                Configs.of(MemberOptions.ORDINARY, MemberOptions.ORDINARY, MemberOptions.ARBITER)),
            2,
            VoteRecord.NONE,
            OpTime.NULL);
    bench.beats(0, MemberState.PRIMARY, 0, SingleCore.FIRST).vote(7, true, 0, 1, false);
    assertThat(reply(bench).reason()).contains("healthy primary");
    bench.after(2000).fails(0).fails(0).fails(0).vote(8, true, 0, 1, false);
    assertThat(reply(bench).granted()).isTrue();
  }

  @Test
  void aProbeThatNobodyAskedForIsABrokenInvariant() {
    assertThatThrownBy(() -> SingleCore.of(3).on(new Event.ProbeAnswered(3, true)))
        .isInstanceOf(IllegalStateException.class);
  }
}
