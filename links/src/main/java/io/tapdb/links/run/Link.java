// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.TaskOutcome;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkState;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.feed.FeedPosition;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.NodeClock;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * One running link: asks its origin for a round, and has the engine apply it task by task while the
 * next round is fetched. Its steps run one at a time on a {@link LinkExecutor}. Before and after
 * most of them its {@link LinkDefinition} may choose another step ({@link #decide}).
 *
 * <pre>
 *   from       to         when
 *   beginning  fetching   the row is enabled: {@link #begin}
 *   beginning  halted     the row is disabled or stopped: {@link #whileHalted}
 *   beginning  stopping   the attempts are used up
 *   beginning  beginning  the row is another set's; looks again after a pause
 *   fetching   applying   a round has come: {@link #take}
 *   fetching   fetching   the round has nothing to write: {@link #endRound}
 *   applying   applying   a task has left a part of the round: {@link #goOn}; the next one waits
 *                         while a majority lags: {@link #attempt}
 *   applying   fetching   the row covers the whole round: {@link #endRound}
 *   applying   beginning  the row no longer fits the round, a digest differs, or the target is gone
 *   any        failing    the origin or the engine refuses, or a step throws: {@link #count}
 *   failing    beginning  after a pause that grows with each attempt
 *   stopping   beginning  the row says stopped and why: {@link #recordStop}
 *   halted     beginning  after a pause, or after a task that skips the change that a user named
 *   any        beginning  the definition waits, edits the row or writes; a user has changed the
 *                         row: {@link #restart}; or the data are closed for a moment
 *   any        closed     the definition is gone, the term is over, or the node shuts down:
 *                         {@link #close}
 * </pre>
 *
 * <p>A link decides to stop in two places: {@link #count}, when the same failure has come {@link
 * Attempts#MAX_ATTEMPTS} times in a row, and {@link #decide}, at once, when the definition answers
 * {@link Next.Stop}, as {@link DeclaredLink} does for a cycle or a replaced origin. Both lead to
 * {@link #giveUp}, and the next beginning records the stop. An origin that does not answer and a
 * failover are not failures, so they never stop a link.
 */
final class Link {
  private static final long HALTED_MILLIS = 2000;
  private static final long ROOM_MILLIS = 10;
  private static final long GAP_MILLIS = 20;

  private final LinkDefinition definition;
  private final LinkHost host;
  private final NodeClock clock;
  private final LinkId id;
  private final long tenure;
  private final LinkLog log;
  private final LinkPulse pulse;
  private final LinkExecutor executor;
  private final Rounds rounds;
  private final Pace pace;
  private final Attempts attempts = new Attempts();
  private final WaitingChanges waiting = new WaitingChanges();
  private final Uncommitted uncommitted;
  private volatile boolean forgetsFailures;
  private LinkRow row;

  Link(
      LinkDefinition definition,
      long tenure,
      LinkHost host,
      LinkExecutor.Factory executors,
      NodeClock clock,
      LinkLog log) {
    this.definition = definition;
    this.host = host;
    this.clock = clock;
    this.id = definition.target().id();
    this.tenure = tenure;
    this.uncommitted = new Uncommitted(!id.local());
    this.row = LinkRow.fresh(id);
    this.log = log;
    this.pulse = new LinkPulse(clock, definition.target().kind());
    this.executor = executors.create(() -> host.tenure(id) == tenure, this::begin, this::fail);
    this.rounds = new Rounds(definition::connect, executor, pulse);
    this.pace = new Pace(definition.target(), clock.nanos());
  }

  /** Whether this is the link that should run for that definition now. */
  boolean isFor(LinkDefinition current) {
    return definition.equals(current) && host.tenure(id) == tenure;
  }

  LinkDefinition definition() {
    return definition;
  }

  void start() {
    log.runs();
    executor.restart();
  }

  /** Begins again with a clean record, after a user has changed the row. */
  void restart() {
    forgetsFailures = true;
    pulse.failing(new Attempts());
    executor.restart();
  }

  void close() {
    executor.close(rounds::close);
  }

  LinkStatus status(LinkRow stored) {
    return pulse.addTo(LinkStatus.of(definition, stored, host.setId()), rounds.line().orElse(null));
  }

  private void begin() {
    rounds.drop();
    row = host.row(id);
    if (forgetsFailures) {
      forgetsFailures = false;
      succeeded();
    }
    if (LinkNotes.isForeign(row, host.setId())) {
      executor.beginAfter(HALTED_MILLIS);
    } else if (row.state() != LinkState.ENABLED) {
      whileHalted();
    } else if (attempts.areExhausted()) {
      recordStop();
    } else if (!LinkNotes.set(row).equals(host.setId())) {
      String setId = host.setId();
      edit(stored -> LinkNotes.ownedBy(stored, setId));
    } else {
      decide(definition.beforeAsking(row), () -> fetch(Batches.position(row)));
    }
  }

  /** Runs the step that the definition chose, or {@code usual} if it chose to proceed. */
  private void decide(Next next, Runnable usual) {
    switch (next) {
      case Next.Proceed proceed -> usual.run();
      case Next.Await await -> await.work().accept(executor.later(then -> decide(then, usual)));
      case Next.Edit edit -> edit(edit.change());
      case Next.Write write -> write(write.task());
      case Next.Fail fail -> fail(fail.why());
      case Next.Wait wait -> {
        pulse.waitsFor(wait.reason());
        executor.beginAfter(wait.millis());
      }
      case Next.Stop stop -> {
        attempts.exhaust(failure(stop.why()));
        giveUp();
      }
    }
  }

  private void fetch(FeedPosition position) {
    if (!rounds.isAhead()) {
      rounds.ask(request(position, pace.needsDocuments()));
    }
    rounds.take(this::answered);
  }

  private FeedRequest request(FeedPosition position, boolean withDocuments) {
    FeedRequest request = definition.request(row, position);
    request = withDocuments ? request : pace.compared(request, row);
    // a member that lags would take the target back to an earlier state
    boolean begins = position.after().equals(OpTime.NULL) && row.state() == LinkState.ENABLED;
    request = request.current(row.comparing() && begins);
    return definition.isRemote() ? request.by(host.reader(status(row))) : request;
  }

  private void answered(Rounds.Answer answer) {
    FeedMessage round = answer.round();
    if (round == null) {
      if (answer.refusal().code() == ErrorCode.CHANGE_STREAM_HISTORY_LOST) {
        log.fellOff();
      }
      decide(definition.refused(row, answer.refusal()), () -> fail(answer.refusal()));
      return;
    }
    pulse.beforeRound(round, row);
    decide(definition.beforeRound(row, round), () -> take(answer.request(), round));
  }

  private void take(FeedRequest request, FeedMessage round) {
    pulse.waitsFor(definition.waitReason(round));
    if (!pace.writes(round, row, clock.nanos()) && !request.definitions()) {
      endRound(round);
      return;
    }
    if (pace.asksAhead(round)) {
      rounds.ask(request(round.position(), false));
    }
    attempt(round, batch(round));
  }

  private OriginBatch batch(FeedMessage round) {
    return Batches.of(row.position(), round, definition.removesTargetOnly(row, round));
  }

  private void attempt(FeedMessage round, OriginBatch batch) {
    if (uncommitted.hasRoom(host.committed())) {
      pulse.heldBack(false);
      decide(definition.beforeTask(row, batch), () -> follow(round, batch, false));
    } else {
      pulse.heldBack(true);
      executor.after(ROOM_MILLIS, () -> attempt(round, batch));
    }
  }

  private void follow(FeedMessage round, OriginBatch batch, boolean skip) {
    if (executor.isRestarting()) {
      return;
    }
    long begun = clock.millis();
    executor.<TaskOutcome>write(
        done -> host.data().engine().links().follow(definition.target(), batch, skip, done),
        (outcome, at) -> {
          note(outcome, at, begun);
          if (row.state() != LinkState.ENABLED) {
            executor.beginAfter(skip && outcome.type() == null ? HALTED_MILLIS : 0);
          } else if (outcome.status() == TaskOutcome.Status.FAILED) {
            taskFailed(round, batch, outcome, skip);
          } else {
            Next next = outcome.type() == null ? Next.PROCEED : definition.afterTask(outcome);
            decide(next, () -> goOn(round, batch, outcome.status()));
          }
        });
  }

  private void note(TaskOutcome outcome, OpTime at, long begunMillis) {
    LinkRow before = row;
    row = outcome.row();
    if (!row.position().equals(before.position()) || row.task() != before.task()) {
      uncommitted.add(at, row.counts().bytes() - before.counts().bytes());
      pace.written(clock.nanos());
      log.changed(before, row);
    }
    if (outcome.type() != null && outcome.status() != TaskOutcome.Status.FAILED) {
      LinkTask task = LinkTask.of(outcome, begunMillis, clock.millis());
      pulse.history().add(task);
      log.finished(task);
    }
  }

  private void goOn(FeedMessage round, OriginBatch batch, TaskOutcome.Status status) {
    switch (status) {
      case MORE -> attempt(round, batch);
      case DONE -> {
        pace.applied(round);
        endRound(round);
      }
      case DIFFERS -> {
        pace.differs();
        executor.beginAfter(0);
      }
      case GONE -> executor.beginAfter(HALTED_MILLIS);
      default -> executor.beginAfter(GAP_MILLIS);
    }
  }

  private void endRound(FeedMessage round) {
    succeeded();
    pulse.afterRound(round, row);
    long pause = pace.pauseAfter(round);
    decide(
        definition.afterRound(row, round),
        () -> executor.after(pause, () -> fetch(round.position())));
  }

  private void edit(UnaryOperator<LinkRow> change) {
    executor.<LinkRow>write(
        done -> host.data().engine().links().edit(id, change, done),
        (changed, at) -> {
          log.changed(row, changed == null ? row : changed);
          executor.beginAfter(0);
        });
  }

  private <R> void write(WriteTask<R> task) {
    long begun = clock.millis();
    executor.<R>write(
        done -> host.data().engine().links().submit(id, task, done),
        (answer, at) -> {
          if (answer instanceof TaskOutcome outcome) {
            note(outcome, at, begun);
          }
          executor.beginAfter(0);
        });
  }

  private void succeeded() {
    attempts.clear();
    pulse.failing(attempts);
  }

  private void taskFailed(FeedMessage round, OriginBatch batch, TaskOutcome outcome, boolean skip) {
    LinkFailure failure =
        new LinkFailure(outcome.failure(), Objects.requireNonNullElse(outcome.type(), "MIXED"));
    if (!skip && failure.isAbout(LinkNotes.skipping(row))) {
      follow(round, batch, true);
    } else {
      count(failure);
    }
  }

  private LinkFailure failure(TapdbException why) {
    return LinkFailure.of(row, definition.label().target(), why, clock.millis());
  }

  private void fail(TapdbException why) {
    if (attempts.areExhausted() || row.state() != LinkState.ENABLED) {
      executor.beginAfter(HALTED_MILLIS);
    } else {
      count(failure(why));
    }
  }

  private void count(LinkFailure failure) {
    attempts.failed(failure);
    pulse.failing(attempts);
    pulse.history().addFailure();
    if (attempts.isFirst()) {
      log.failed(failure);
    }
    decide(
        definition.afterFailedAttempt(row, failure.change()),
        attempts.areExhausted() ? this::giveUp : () -> executor.beginAfter(attempts.pauseMillis()));
  }

  private void giveUp() {
    pulse.failing(attempts);
    log.stopped(attempts.last());
    executor.beginAfter(0);
  }

  /**
   * Writes the stop to the row. On a full disk that fails too, and the link is stopped in this
   * member's memory only.
   */
  private void recordStop() {
    LinkFailure failure = attempts.last();
    edit(
        stored ->
            stored.state() == LinkState.ENABLED && !forgetsFailures
                ? LinkNotes.stopped(stored, failure)
                : stored);
  }

  /** Skips the change that a user has named, or else only finds out what waits. */
  private void whileHalted() {
    succeeded();
    FeedPosition position = Batches.position(row);
    boolean skips = LinkNotes.skipping(row) != null;
    rounds.ask(
        skips
            ? request(position, true)
            : request(waiting.next(row), true).with(FeedRequest.Copy.NOTHING).waiting(0));
    rounds.take(
        answer -> {
          FeedMessage round = answer.round();
          if (skips && round != null && beginsWithSkipped(round)) {
            definition.checkAuthor();
            follow(round, batch(round), true);
            return;
          }
          if (!skips) {
            waiting.add(answer);
          }
          if (round != null) {
            pulse.halted(round, row, waiting);
          }
          executor.beginAfter(HALTED_MILLIS);
        });
  }

  /**
   * A copy reads the origin as it is now, so other changes can come first, and the document can be
   * gone. Then it is skipped if it fails again once the link runs.
   */
  private boolean beginsWithSkipped(FeedMessage round) {
    if (!row.position().isCopying()) {
      return true;
    }
    return round.entries().isEmpty()
        && round.range() != null
        && round.range().rows().stream()
            .limit(1)
            .anyMatch(first -> first.document().get("_id").sameBytes(LinkNotes.skipping(row).id()));
  }
}
