// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.RecordIdSet;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import io.tapdb.engine.planner.CostModel.Work;
import io.tapdb.engine.planner.ReplanPolicy.Action;
import io.tapdb.engine.planner.ReplanPolicy.State;
import io.tapdb.engine.planner.ReplanPolicy.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the chosen plan of a query, and tries its rivals when the {@link ReplanPolicy} says so. A
 * rival that wins starts from the beginning, and skips the records that have been returned. The
 * stage is opened only once.
 */
final class ReplanningStage implements PlanNode {
  /** Replanning ends after this many results: tracking their ids costs more than it can save. */
  private static final int MAX_RETURNED = 100_000;

  /** A sorted query pins its snapshot for this many keys, as it cannot replan in a newer one. */
  private static final int MAX_IN_ONE_SNAPSHOT = 1_000_000;

  /** Learns from a run that was not left to the cache. */
  interface Ending {
    void ended(Candidate last, long examined, long waste, Verdict verdict);

    default Ending andThen(Ending next) {
      return (last, examined, waste, verdict) -> {
        ended(last, examined, waste, verdict);
        next.ended(last, examined, waste, verdict);
      };
    }
  }

  private final List<Candidate> candidates;
  private final QuerySpec spec;
  private final Consumer<Candidate> takesOver;
  private final Ending ending;
  private ReplanPolicy policy;
  private Candidate current;

  /** The current plan without its sort; {@link #inOrder} includes the sort. */
  private PlanNode rows;

  private PlanNode inOrder;

  ReplanningStage(
      List<Candidate> candidates,
      Candidate first,
      ReplanPolicy policy,
      QuerySpec spec,
      Consumer<Candidate> takesOver,
      Ending ending) {
    this.candidates = candidates;
    this.current = first;
    this.rows = first.guardedRows();
    this.inOrder = first.inOrder(rows);
    this.policy = policy;
    this.spec = spec;
    this.takesOver = takesOver;
    this.ending = ending;
  }

  @Override
  public String stage() {
    return "CACHED_PLAN";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(inOrder);
  }

  @Override
  public boolean passesRowsOn() {
    return true;
  }

  @Override
  public Stage open(ScanContext context) {
    return new Running(context);
  }

  private final class Running extends Stage {
    private final ScanContext context;
    private final RecordIdSet returned;
    private final boolean sorted = spec.sort() != null;

    /** Where one row for each value is enough, a row too many does no harm. */
    private final boolean mayRepeat = spec.onePerValue() != null;

    private Verdict verdict = policy.verdict();
    private boolean watching = true;
    private boolean isClosed;

    /** Passed on once the plan stays, since a rival could not leave out the rows of batches. */
    private Supplier<BatchSink> offer;

    private int snapshot;

    /** The context's count of examined rows when the current plan began. */
    private long examinedBefore;

    /** The work of the current plan in earlier batches, which has been reported. */
    private long earlierKeys;

    private long earlierDocuments;

    Running(ScanContext context) {
      super(ReplanningStage.this, new ArrayList<>(List.of(inOrder.open(context))));
      this.context = context;
      this.returned = new RecordIdSet(memory(context));
      beginWatch();
    }

    private void beginWatch() {
      examinedBefore = context.examined();
      watching &= policy.state() != State.PROVEN;
      if (watching) {
        lookAfter(policy.keysUntilLook(0, 0));
      }
    }

    private void lookAfter(long keys) {
      context.after((long) (keys / (1 + CostModel.ofFilter(input().largestFilter()))), this::look);
    }

    private long examined() {
      return context.examined() - examinedBefore;
    }

    /** The examined keys, and as many more as the tests of a large filter have cost. */
    private long effort() {
      long tested = input().conditionsTested(CostModel.FREE_CONDITIONS);
      return examined() + (long) CostModel.ofConditions(tested);
    }

    private long waste() {
      long needed = mayRepeat ? 0 : spec.skipLimit().likely().wanted();
      return CostModel.waste(effort(), input().returnedBy(rows), needed);
    }

    /** The cost of the current plan so far, with the documents that a later step has fetched. */
    private double spent() {
      Stage plan = input();
      long toFetch = current.fetchesLate() ? stats.advanced : 0;
      return CostModel.of(
          Work.of(plan, plan.returnedBy(rows), toFetch), !current.ordered(), spec.skipLimit());
    }

    private void look() {
      // in another snapshot, a rival may have rows that belong before those returned
      watching &= !(sorted && stats.advanced > 0 && snapshot != context.number());
      // the index of a rival may be gone
      watching = watching && context.isAsPlanned();
      if (!watching) {
        return;
      }
      long waste = waste();
      ReplanPolicy.Look look = policy.at(waste);
      policy = look.next();
      Optional<Outcome> better =
          look.action() == Action.NOTHING ? Optional.empty() : tryRivals(look);
      verdict = verdict.after(look.action(), better.isPresent());
      if (better.isPresent()) {
        current = better.get().candidate();
        policy = better.get().policy(candidates.size());
        throw new OutOfWork();
      }
      lookAfter(policy.keysUntilLook(waste, effort()));
    }

    /** A plan is its own rival if one of its branches has found a better way. */
    private Optional<Outcome> tryRivals(ReplanPolicy.Look look) {
      boolean thorough = look.action() != Action.PROBE;
      boolean expectsLimit = thorough && stats.advanced < spec.skipLimit().likely().wanted();
      PlanTrial trial = new PlanTrial(context, expectsLimit, thorough);
      double budget = CostModel.ofKeys((double) look.keys(), spent(), effort());
      trial.compareBranches(current, budget);
      return trial.challenge(
          candidates.stream()
              .filter(each -> each != current || OrBranch.anyReplacedIn(each.rows()))
              .filter(each -> stats.advanced == 0 || each.hasRecordIds())
              .toList(),
          budget);
    }

    @Override
    public void feed(Supplier<BatchSink> sink) {
      offer = sink;
    }

    @Override
    protected boolean advance(Row row) {
      if (offer != null && !watching && !sorted) {
        feedByInput(offer);
        offer = null;
      }
      while (true) {
        try {
          boolean found = input().next(row);
          if (found && watching) {
            remember(row);
          }
          boolean needsSnapshot = watching && sorted && found && snapshot == context.number();
          context.keepSnapshotUntil(needsSnapshot ? MAX_IN_ONE_SNAPSHOT : 0);
          return found;
        } catch (OutOfWork stopped) {
          changePlan();
        } catch (TapdbException failed) {
          takeOrderedPlan(failed);
        }
      }
    }

    /**
     * Falls back to a plan without a sort if the sort ran out of memory, which no trial detects.
     */
    private void takeOrderedPlan(TapdbException failed) {
      if (failed.code() != ErrorCode.QUERY_EXCEEDED_MEMORY_LIMIT_NO_DISK_USE_ALLOWED
          || current.ordered()
          || stats.advanced > 0
          || !context.isAsPlanned()) {
        throw failed;
      }
      current =
          candidates.stream().filter(Candidate::ordered).findFirst().orElseThrow(() -> failed);
      policy = ReplanPolicy.proven(candidates.size());
      verdict = Verdict.UPHELD;
      changePlan();
    }

    private void remember(Row row) {
      snapshot = stats.advanced == 0 ? context.number() : snapshot;
      if (!mayRepeat) {
        watching = row.recordId != 0 && stats.advanced < MAX_RETURNED;
        returned.add(row.recordId);
      }
    }

    /** As in MongoDB, a plan that is given up within its first batch counts as part of a trial. */
    private void changePlan() {
      stats.keysExamined += earlierKeys;
      stats.docsExamined += earlierDocuments;
      long work = input().keysExamined() + input().docsExamined();
      context.operation().tried(work - earlierKeys - earlierDocuments);
      earlierKeys = 0;
      earlierDocuments = 0;
      input().close();
      context.endWatch();
      // until the new plan is past the returned rows, no row may appear that belongs before them
      context.keepSnapshotUntil(sorted && stats.advanced > 0 ? Long.MAX_VALUE : 0);
      rows = current.guardedRows();
      boolean isNew = stats.advanced == 0 || mayRepeat;
      inOrder = current.inOrder(isNew ? rows : new NotReturned(rows, returned));
      inputs().set(0, inOrder.open(context));
      takesOver.accept(current);
      beginWatch();
    }

    @Override
    public void describe(DocWriter into) {
      input().describe(into);
    }

    @Override
    public void detach() {
      earlierKeys = input().keysExamined();
      earlierDocuments = input().docsExamined();
      super.detach();
    }

    @Override
    public void close() {
      super.close();
      if (!isClosed && verdict != Verdict.UNKNOWN) {
        ending.ended(current, examined(), waste(), verdict);
      }
      isClosed = true;
    }
  }

  /** Filters out the records that an abandoned plan has already returned. */
  private record NotReturned(PlanNode input, RecordIdSet returned) implements PlanNode {
    @Override
    public String stage() {
      return "UNIQUE";
    }

    @Override
    public List<PlanNode> inputs() {
      return List.of(input);
    }

    @Override
    public Stage open(ScanContext context) {
      return new Stage(this, List.of(input.open(context))) {
        @Override
        protected boolean advance(Row row) {
          boolean found = input().next(row);
          while (found && returned.contains(row.recordId)) {
            found = input().next(row);
          }
          return found;
        }
      };
    }
  }
}
