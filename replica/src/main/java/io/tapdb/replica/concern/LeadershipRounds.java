// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.Quorum;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.RunningOperation;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Confirms that this member is still the primary by a round of messages, without a write and
 * without a clock, like Raft's read index. Thread-safe; no thread blocks.
 *
 * <p>A round is confirmed when as many data-bearing voters as commit an entry have answered it in
 * this primary's term. A later primary needs one of them for its first commit, and a member never
 * returns to an earlier term, so no later primary had committed anything when the round began.
 *
 * <p>One round is in flight. Whoever arrives meanwhile must not use it, since its answers may be
 * older than the arrival, and shares the next one.
 */
public final class LeadershipRounds {
  /** Gets exactly one call, on any thread. */
  interface Listener {
    void confirmed();

    /** A voter runs a version that does not answer rounds. */
    void unsupported();

    void failed(TapdbException why);
  }

  private record Waiter(long term, RunningOperation operation, Listener listener) {}

  private final Membership member;
  private final List<Waiter> inRound = new ArrayList<>();
  private final List<Waiter> forNextRound = new ArrayList<>();
  private long round;
  private volatile boolean idle = true;

  LeadershipRounds(Membership member) {
    this.member = member;
  }

  void start() {
    if (member.isInSet()) {
      member.progress().onMoved(this::look);
      member.progress().onRound(this::look);
      member.progress().onLeadershipEnded(this::look);
    }
  }

  /** Waits for a round that begins after this call, for as long as the operation runs. */
  void await(long term, RunningOperation operation, Listener listener) {
    synchronized (this) {
      forNextRound.add(new Waiter(term, operation, listener));
      idle = false;
      if (!inRound.isEmpty()) {
        return;
      }
    }
    look();
  }

  private void look() {
    if (!idle) {
      decide().forEach(Runnable::run);
    }
  }

  /** Returns the calls to make outside the lock. */
  private synchronized List<Runnable> decide() {
    Progress progress = member.progress();
    long term = progress.leadTerm();
    List<Runnable> calls = fail(each -> each.term() == term ? null : steppedDown());
    SetView view = member.view();
    List<Progress.Row> voters = voters(view, term);
    if (isConfirmed(view, voters)) {
      drain(inRound, Listener::confirmed, calls);
    }
    if (voters.stream().anyMatch(each -> each.round() == Progress.Row.NO_ROUNDS)) {
      drain(inRound, Listener::unsupported, calls);
      drain(forNextRound, Listener::unsupported, calls);
    }
    if (inRound.isEmpty() && !forNextRound.isEmpty()) {
      long begun = ++round;
      if (isConfirmed(view, voters)) {
        // this member is a majority by itself
        drain(forNextRound, Listener::confirmed, calls);
      } else {
        inRound.addAll(forNextRound);
        forNextRound.clear();
        calls.addFirst(() -> progress.enterRound(term, begun));
      }
    }
    idle = inRound.isEmpty();
    return calls;
  }

  /** The reports of data-bearing voters that count in that term, with this member's own. */
  private List<Progress.Row> voters(SetView view, long term) {
    List<Progress.Row> voters = new ArrayList<>();
    for (Progress.Row row : member.progress().rows()) {
      if (row.countsIn(term) && isDataVoter(view, row.memberId())) {
        voters.add(row);
      }
    }
    return voters;
  }

  private static boolean isDataVoter(SetView view, int id) {
    return view.config().flatMap(all -> all.byId(id)).filter(Member::isDataVoter).isPresent();
  }

  private boolean isConfirmed(SetView view, List<Progress.Row> voters) {
    int answers = 0;
    for (Progress.Row row : voters) {
      answers +=
          row.memberId() == view.core().selfId() || Quorum.confirms(row.round(), round) ? 1 : 0;
    }
    return answers >= view.config().map(SetConfig::writeMajority).orElse(Integer.MAX_VALUE);
  }

  private static void drain(List<Waiter> waiters, Consumer<Listener> call, List<Runnable> calls) {
    waiters.forEach(each -> calls.add(() -> call.accept(each.listener())));
    waiters.clear();
  }

  /** Removes the waiters for which there is an error, and returns the calls that tell them. */
  private synchronized List<Runnable> fail(Function<Waiter, TapdbException> error) {
    List<Runnable> calls = new ArrayList<>();
    for (List<Waiter> waiters : List.of(inRound, forNextRound)) {
      waiters.removeIf(
          each -> {
            TapdbException why = error.apply(each);
            return why != null && calls.add(() -> each.listener().failed(why));
          });
    }
    return calls;
  }

  private static TapdbException steppedDown() {
    return new TapdbException(
        ErrorCode.PRIMARY_STEPPED_DOWN, "Primary stepped down while waiting for replication");
  }

  /** Ends the waits of operations that were killed or exceeded their time limit. */
  void endStopped() {
    fail(LeadershipRounds::stopped).forEach(Runnable::run);
    look();
  }

  private static TapdbException stopped(Waiter waiter) {
    try {
      waiter.operation().checkForInterrupt();
      return null;
    } catch (TapdbException stopped) {
      return stopped;
    }
  }

  void close() {
    fail(each -> new TapdbException(ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the node is shutting down"))
        .forEach(Runnable::run);
  }
}
