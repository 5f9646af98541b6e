// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.election.core.Event;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.AppendListener;
import io.tapdb.replica.data.SyncMarker;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The data plane by itself: how much of the oplog is in flight, and what a new primary fetches. */
class SecondarySideTest {
  private static final String TEXT = "x".repeat(2000);

  private static void write(TestPlane primary, int first, int count) {
    for (int i = first; i < first + count; i++) {
      assertThat(primary.insert("c", "{_id: " + i + ", text: '" + TEXT + "'}"))
          .singleElement()
          .isInstanceOf(OpTime.class);
      primary.scene.settle();
    }
  }

  private static void assertEqual(PlaneScene scene) {
    TestPlane primary = scene.plane(scene.primaryId);
    for (TestPlane each : scene.planes) {
      if (each.isUp()) {
        assertThat(each.log()).as("log of %s", each.id).isEqualTo(primary.log());
        assertThat(each.applied()).as("%s", each.id).isEqualTo(primary.last());
      }
    }
  }

  @Test
  void aStreamOfSingleWritesCarriesTheCommitPointAndItsEndIsSentLater() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane primary = scene.lead(0);
      TestPlane follower = scene.plane(1);
      write(primary, 0, CommitNotices.STREAK + 1);
      long before = primary.plane.metrics().batchesSent.sum();
      write(primary, 100, 10);
      assertThat(primary.plane.metrics().batchesSent.sum() - before).isEqualTo(10);
      assertThat(follower.progress.committed().opTime()).isLessThan(primary.last());
      scene.advance(2 * CommitNotices.HOLD_MILLIS);
      assertThat(follower.progress.committed().opTime()).isEqualTo(primary.last());

      // that wait was in vain, so the next notice goes at once
      write(primary, 200, 1);
      assertThat(follower.progress.committed().opTime()).isEqualTo(primary.last());
    }
  }

  @Test
  void aFollowerThatAnswersLateGetsEntriesWithoutWaitingForItsAnswer() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane primary = scene.lead(0);
      TestPlane follower = scene.plane(1);
      // the fast answers of the beginning count for two minutes
      for (int id = 0; id < 3 * BatchPace.EVIDENCE; id++) {
        follower.threads.committing(false);
        write(primary, id, 1);
        scene.advance(100);
        follower.threads.committing(true);
        scene.settle();
        scene.advance(2000);
      }
      follower.threads.committing(false);
      write(primary, 1000, 1);
      OpTime first = primary.last();
      write(primary, 1001, 2);
      assertThat(follower.last()).isEqualTo(first);
      scene.advance(50);
      assertThat(follower.last()).isEqualTo(primary.last());
      follower.threads.committing(true);
      scene.settle();
      assertEqual(scene);
    }
  }

  @Test
  void appliedEntriesAreReportedBeforeTheirFsyncOnlyIfWritersWaitForThat() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane primary = scene.lead(0);
      TestPlane follower = scene.plane(1);
      follower.threads.committing(false);
      write(primary, 0, 1);
      assertThat(follower.applied()).isEqualTo(primary.last());
      assertThat(appliedAsReported(primary)).isLessThan(primary.last());
      follower.threads.committing(true);
      scene.settle();
      assertThat(appliedAsReported(primary)).isEqualTo(primary.last());

      follower.threads.committing(false);
      write(primary, 1, 1);
      primary.progress.appliedWanted(scene.clock.nanos());
      scene.settle();
      assertThat(appliedAsReported(primary)).isEqualTo(primary.last());
      write(primary, 2, 1);
      assertThat(appliedAsReported(primary)).isEqualTo(primary.last());
    }
  }

  @Test
  void aFollowerDoesNotPassItsCommitPointOnAnAbandonedBranch() {
    try (PlaneScene scene = new PlaneScene(2)) {
      write(scene.lead(0), 0, 1);
      TestPlane follower = scene.plane(1);
      OpTime common = follower.last();
      follower.kill();
      scene.plane(0).plane.stepDown(scene.term, "another election");
      write(scene.lead(0), 1, 1);

      // the primary of a third term has committed an entry of the first, which the source lacks
      follower.open();
      follower.progress.enterTerm(scene.term + 1);
      follower.plane.commitPointSeen(
          new Position(new OpTime(common.timestamp() + 1, common.term()), 0));
      follower.plane.follow(scene.term + 1);
      scene.advance(3000);

      assertThat(follower.plane.metrics().entriesReceived.sum()).isPositive();
      assertThat(follower.last()).isEqualTo(common);

      // nor does it wait for that source once it is elected
      follower.plane.catchUp(scene.term + 2, scene.plane(0).last(), List.of(0));
      scene.advance(3000);
      assertThat(follower.reported(Event.CaughtUp.class)).hasSize(1);
      assertThat(follower.last()).isEqualTo(common);
    }
  }

  @Test
  void aHeartbeatInTheMiddleOfABatchCommitsNothingOnAnAbandonedBranch() {
    try (PlaneScene scene = new PlaneScene(2)) {
      write(scene.lead(0), 0, 1);
      TestPlane follower = scene.plane(1);
      OpTime common = follower.last();
      follower.kill();
      scene.plane(0).plane.stepDown(scene.term, "another election");
      write(scene.lead(0), 1, 1);

      follower.open();
      follower.progress.enterTerm(scene.term + 1);
      OpTime elsewhere = new OpTime(common.timestamp() + 1, common.term());
      LocalOplog log = follower.plane.source().log();
      follower.data.onAppend(
          new AppendListener() {
            @Override
            public void appended(OpTime opTime, byte[] entry) {
              log.appended(opTime, entry);
              follower.plane.commitPointSeen(new Position(elsewhere, 0));
            }

            @Override
            public void complete() {
              log.complete();
            }
          });
      follower.plane.follow(scene.term + 1);
      scene.advance(3000);

      assertThat(follower.last()).isGreaterThan(elsewhere);
      assertThat(follower.progress.committed().opTime()).isLessThanOrEqualTo(common);
    }
  }

  private static OpTime appliedAsReported(TestPlane primary) {
    return primary.progress.others().getFirst().log().applied().opTime();
  }

  @Test
  void whoIsSlowHasABoundedAmountInFlight() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane primary = scene.lead(0);
      TestPlane follower = scene.plane(1);
      // nothing can be appended there as long as nothing gets to its disk
      follower.threads.committing(false);
      follower.threads.maintaining(false);
      long max = 0;
      for (int i = 0; i < 1500; i++) {
        primary.insert("c", "{_id: " + i + ", text: '" + TEXT + "'}");
        scene.settle();
        max = Math.max(max, primary.plane.source().bytesInFlight());
      }
      // one batch; the rest waits at the source
      assertThat(max).isBetween(1L, 2400L);
      assertThat(follower.last()).isLessThan(primary.last());
      follower.threads.committing(true);
      follower.threads.maintaining(true);
      scene.advance(3000);
      assertEqual(scene);
      assertThat(primary.plane.source().bytesInFlight()).isZero();
    }
  }

  @Test
  void whoIsSlowToApplyStopsFetching() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane primary = scene.lead(0);
      TestPlane follower = scene.plane(1);
      write(primary, 0, 1);
      // for a while nothing more is applied there
      follower.data.engine().maintenance().seal(true, upTo -> {});
      scene.settle();
      for (int i = 0; i < 2000; i++) {
        primary.insert("c", "{_id: " + (100 + i) + ", text: '" + TEXT + "'}");
        scene.settle();
      }
      long unapplied = follower.plane.metrics().bytesUnapplied.sum();
      assertThat(unapplied).isBetween(2L << 20, (2L << 20) + 5000);
      assertThat(follower.plane.metrics().bytesWaiting.sum()).isPositive();
      assertThat(follower.last()).isLessThan(primary.last());
      follower.data.engine().maintenance().releaseWrites();
      scene.advance(3000);
      assertEqual(scene);
      assertThat(follower.plane.metrics().bytesUnapplied.sum()).isZero();
      assertThat(follower.plane.metrics().bytesWaiting.sum()).isZero();
      assertThat(follower.plane.metrics().entriesUnapplied.sum()).isZero();
    }
  }

  @Test
  void aTermThatHasJustBegunHasNoPrimaryYet() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane primary = scene.lead(0);
      write(primary, 0, 2);
      // a vote in the next term is given before the view of the set says that the lead is over
      primary.plane.enterTerm(7);
      primary.insert("c", "{_id: 100}");
      scene.advance(3000);
      assertThat(scene.plane(1).reported(Event.PrimaryReported.class))
          .isNotEmpty()
          .noneMatch(received -> received.term() == 7);
    }
  }

  @Test
  void oneThatWasElectedFetchesWhatOthersHave() {
    try (PlaneScene scene = new PlaneScene(3)) {
      TestPlane first = scene.lead(0);
      write(first, 0, 2);
      scene.plane(1).kill();
      write(first, 10, 5);
      OpTime target = first.last();
      first.kill();
      scene.plane(1).open();
      scene.term = 2;
      scene.primaryId = 1;
      scene.spread();
      scene.plane(1).plane.catchUp(2, target, List.of(2));
      scene.settle();
      assertThat(scene.plane(1).last()).isEqualTo(target);
      assertThat(scene.plane(1).reported(Event.CaughtUp.class))
          .containsExactly(new Event.CaughtUp(2, 5));
      scene.plane(1).plane.drain(2);
      scene.settle();
      assertThat(scene.plane(1).reported(Event.Drained.class)).hasSize(1);
      scene.plane(1).plane.lead(2);
      scene.settle();
      scene.advance(1000);
      write(scene.plane(1), 30, 2);
      assertEqual(scene);
    }
  }

  @Test
  void entriesThatCannotBeHadWithoutARollbackAreGivenUpByANewPrimary() {
    try (PlaneScene scene = new PlaneScene(2)) {
      TestPlane elected = scene.plane(0);
      elected.plane.lead(1);
      scene.plane(1).plane.lead(2);
      scene.settle();
      elected.plane.idle();
      scene.term = 3;
      scene.spread();
      elected.plane.catchUp(3, scene.plane(1).last(), List.of(1));
      scene.advance(1000);
      assertThat(elected.reported(Event.CaughtUp.class)).containsExactly(new Event.CaughtUp(3, 0));
    }
  }

  @Test
  void nothingIsAppliedToDataThatHaveToBeCopied() throws IOException {
    try (PlaneScene scene = new PlaneScene(2)) {
      OpTime first = scene.lead(0).last();
      TestPlane follower = scene.plane(1);
      follower.kill();
      // power fails between the two last steps of a copy
      try (Oplog log = Oplog.open(follower.disk, follower.oplog, OpTime.NULL)) {
        log.reset();
        log.space().prepareSpare();
        log.append(first, new byte[] {5, 0, 0, 0, 0});
      }
      follower.files().storeSync(new SyncMarker("m0:27017", first, OpTime.NULL, 0));
      follower.mustCopy = true;
      follower.deaf(true);
      scene.plane(0).kill();
      follower.open();
      assertThat(follower.data.isComplete()).isFalse();
      follower.plane.follow(1);
      scene.advance(1000);
      assertThat(follower.faults).isEmpty();
    }
  }
}
