// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.SeriesScan;
import io.tapdb.engine.plan.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Chooses among the candidate plans of one query: by a {@link PlanTrial} while its shape is being
 * learnt, and then by the {@link PlanCache}, which it keeps up to date. Values for which the cached
 * plan has been doubted are an <em>exception</em> to their shape, with an entry of their own.
 */
public final class PlanSelection {
  private final PlanCache cache;
  private final PlanCache.Key key;
  private final List<Candidate> candidates;
  private final QuerySpec spec;
  private final boolean filtered;

  /**
   * Prepares the choice.
   *
   * @param shape the same for all queries that can share a plan
   * @param filtered whether an index filter has restricted the candidates
   */
  public PlanSelection(
      PlanCache cache,
      CollectionEntry collection,
      String shape,
      List<Candidate> candidates,
      QuerySpec spec,
      boolean filtered) {
    this.cache = cache;
    this.key =
        PlanCache.Key.of(collection, shape, candidates.stream().map(Candidate::name).toList());
    this.candidates = candidates;
    this.spec = spec;
    this.filtered = filtered;
  }

  /** Whether there is anything to choose. */
  public static boolean isNeeded(List<Candidate> candidates) {
    return candidates.size() > 1 || !OrBranch.in(candidates.getFirst().rows()).isEmpty();
  }

  /**
   * The plan to run once.
   *
   * @param context lends its snapshot for a trial
   * @param takesOver gets each plan that replaces it while it runs
   */
  public QueryPlan toRun(ScanContext context, Consumer<Candidate> takesOver) {
    PlanCache.Entry ofShape = cache.get(key);
    if (ofShape == null || ReplanPolicy.isLearning(ofShape.trials())) {
      Outcome best = PlanTrial.of(context).choose(candidates);
      remember(key, best.candidate(), best.examined(), 1, usual -> usual);
      PlanNode plan = watched(best.candidate(), policy(best), takesOver, teachesAnyWaste(key));
      return QueryPlan.of(plan, false);
    }
    PlanCache.Key own = key.withBounds(BoundsHash.of(candidates));
    PlanCache.Entry exception = cache.get(own);
    if (exception != null) {
      return trusted(exception, takesOver, teaches(own));
    }
    ReplanningStage.Ending teachesBoth = teaches(key).andThen(teachesAnyWaste(own));
    Outcome checked = checked(ofShape, context);
    if (checked == null) {
      return trusted(ofShape, takesOver, teachesBoth);
    }
    if (checked.candidate() != candidates.get(ofShape.plan())) {
      remember(key, checked.candidate(), checked.examined(), 0, usual -> usual);
    }
    ReplanningStage.Ending ending = checked.isFinished() ? teaches(key) : teachesBoth;
    return QueryPlan.of(watched(checked.candidate(), policy(checked), takesOver, ending), true);
  }

  private QueryPlan trusted(
      PlanCache.Entry known, Consumer<Candidate> takesOver, ReplanningStage.Ending ending) {
    Candidate plan = candidates.get(known.plan());
    OrBranch.repeatChoices(plan.rows(), known.branches().iterator());
    ReplanPolicy policy =
        ReplanPolicy.cached(candidates.size(), known.usualWaste(), known.runs().getAndIncrement());
    return QueryPlan.of(watched(plan, policy, takesOver, ending), true);
  }

  private ReplanPolicy policy(Outcome tried) {
    return tried.policy(candidates.size());
  }

  /** For an entry that is still being learnt. */
  private ReplanningStage.Ending teachesAnyWaste(PlanCache.Key entry) {
    return (last, examined, waste, verdict) ->
        remember(entry, last, examined, 0, usual -> Math.max(usual, waste));
  }

  /** Values that have bypassed the plan of their shape are only an exception to it. */
  private ReplanningStage.Ending teaches(PlanCache.Key entry) {
    return (last, examined, waste, verdict) -> {
      if (verdict != ReplanPolicy.Verdict.BYPASSED || entry.bounds() != null) {
        remember(
            entry,
            last,
            examined,
            0,
            usual -> ReplanPolicy.usualAfter(candidates.size(), usual, waste, verdict));
      }
    };
  }

  /** The outcome of the check of a cached scan; null for any other plan, or a short scan. */
  private Outcome checked(PlanCache.Entry known, ScanContext context) {
    Candidate cached = candidates.get(known.plan());
    boolean scansAll = cached.isScan() && !cached.endsEarly(spec.skipLimit().likely());
    long keys = ReplanPolicy.keysBeforeScan(candidates.size(), known.works());
    if (keys == 0 || !(scansAll || readsColumns(cached))) {
      return null;
    }
    List<Candidate> rivals = candidates.stream().filter(each -> each != cached).toList();
    return new PlanTrial(context, false, false).checkScan(cached, rivals, keys);
  }

  /** A group that reads the columns of a time series needs the scan itself as its input. */
  private boolean readsColumns(Candidate plan) {
    return spec.ofSeries() != null && plan.rows() instanceof SeriesScan;
  }

  /** The plan that a run would have while its shape is being learnt. It is not cached. */
  public QueryPlan toExplain(ScanContext context) {
    Outcome best = PlanTrial.of(context).choose(candidates);
    Candidate winner = best.candidate();
    List<Candidate> losers = candidates.stream().filter(each -> each != winner).toList();
    double budget = Math.clamp(best.cost(), PlanTrial.FIRST_BUDGET, PlanTrial.LAST_BUDGET);
    PlanCache.Entry known = cache.get(key);
    return new QueryPlan(
        best.reach() == Outcome.Reach.END ? winner.root() : explained(best),
        losers.stream().map(Candidate::root).toList(),
        Stream.concat(Stream.of(winner), losers.stream())
            .filter(each -> !losers.isEmpty())
            .map(each -> Attempt.shown(each, budget, context))
            .toList(),
        known != null && candidates.get(known.plan()) == winner);
  }

  private PlanNode explained(Outcome first) {
    AtomicReference<Candidate> last = new AtomicReference<>(first.candidate());
    PlanNode watched =
        watched(
            first.candidate(), policy(first), last::set, (plan, examined, waste, verdict) -> {});
    return new PlanNode() {
      @Override
      public String stage() {
        return last.get().root().stage();
      }

      @Override
      public void explain(DocWriter into) {
        last.get().root().explain(into);
      }

      @Override
      public Stage open(ScanContext context) {
        return watched.open(context);
      }
    };
  }

  private PlanNode watched(
      Candidate first,
      ReplanPolicy policy,
      Consumer<Candidate> takesOver,
      ReplanningStage.Ending ending) {
    if (readsColumns(first)) {
      return first.root();
    }
    PlanNode inOrder = new ReplanningStage(candidates, first, policy, spec, takesOver, ending);
    return first.skipLimit().over(inOrder, candidates.stream().anyMatch(Candidate::fetchesLate));
  }

  private void remember(
      PlanCache.Key entry, Candidate plan, long works, int trials, LongUnaryOperator usualWaste) {
    int place = candidates.stream().takeWhile(each -> each != plan).toList().size();
    List<String> branches = OrBranch.addChoices(plan.rows(), new ArrayList<>(0));
    Doc outline = outline(plan.rows());
    cache.update(
        entry,
        old ->
            new PlanCache.Entry(
                place,
                branches,
                old.trials() + trials,
                old.runs(),
                usualWaste.applyAsLong(old.usualWaste()),
                works,
                outline,
                filtered));
  }

  /** The step at which a plan begins or branches, without the constants of the query. */
  private static Doc outline(PlanNode node) {
    if (node.inputs().size() == 1) {
      return outline(node.inputs().getFirst());
    }
    DocWriter shown = new DocWriter(64).put("stage", node.stage());
    return (node.index() == null ? shown : shown.put("indexName", node.index().name())).build();
  }
}
