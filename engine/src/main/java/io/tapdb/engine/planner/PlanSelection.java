// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.Reader;
import java.util.List;

/** Chooses among the candidate plans of one query: by the cache, or by a trial. */
public final class PlanSelection {
  /** A cached plan has turned bad when it needs this many times the work of its trial. */
  private static final int TOLERANCE = 10;

  /** Less work than this is not worth a new trial. */
  private static final int NEGLIGIBLE = 500;

  private final PlanCache cache;
  private final CollectionEntry collection;
  private final String shape;
  private final List<Candidate> candidates;
  private final PlanTrial trial;
  private final boolean filtered;

  /**
   * Prepares the choice.
   *
   * @param shape the same for all queries that can share a plan
   * @param wanted the number of results that the query needs, 0 for all
   * @param filtered whether an index filter has restricted the candidates
   */
  public PlanSelection(
      PlanCache cache,
      CollectionEntry collection,
      String shape,
      List<Candidate> candidates,
      long wanted,
      boolean filtered) {
    this.filtered = filtered;
    this.cache = cache;
    this.collection = collection;
    this.shape = shape;
    this.candidates = candidates;
    this.trial = new PlanTrial(candidates, wanted);
  }

  /**
   * The plan to run once. One from the cache is watched, and replaced if it turns out badly.
   *
   * @param reader lends its snapshot for a trial
   */
  public QueryPlan toRun(Reader reader) {
    PlanCache.Entry known = known();
    if (known == null) {
      return byTrial(reader);
    }
    Candidate cached =
        candidates.stream()
            .filter(each -> each.name().equals(known.name()))
            .findFirst()
            .orElseThrow();
    long budget = Math.max(NEGLIGIBLE, TOLERANCE * known.works());
    return new QueryPlan(
        new CachedPlan(cached, budget, trial.enough(cached), this), List.of(), List.of(), true);
  }

  /** The winner of a new trial, which is cached. */
  public QueryPlan byTrial(Reader reader) {
    PlanTrial.Outcome best = trial.run(reader).getFirst();
    remember(best.candidate(), best.examined());
    return QueryPlan.of(best.candidate());
  }

  /** The winner of a new trial, with its rivals and what each did; it is not cached. */
  public QueryPlan toExplain(Reader reader) {
    PlanCache.Entry known = known();
    List<PlanTrial.Outcome> outcomes = trial.run(reader);
    Candidate winner = outcomes.getFirst().candidate();
    return new QueryPlan(
        winner.root(),
        outcomes.stream().skip(1).map(each -> each.candidate().root()).toList(),
        outcomes.stream().map(PlanTrial.Outcome::stage).toList(),
        known != null && known.name().equals(winner.name()));
  }

  /** Other constants may admit other indexes, partial ones for example: that takes a new trial. */
  private PlanCache.Entry known() {
    PlanCache.Entry known = cache.get(collection, shape);
    return known != null && known.rivals().equals(names()) ? known : null;
  }

  private List<String> names() {
    return candidates.stream().map(Candidate::name).toList();
  }

  /**
   * The best plan after the cached one has used up its budget. If none gets anywhere in the trial,
   * that one stays, and may do more work before it is doubted again.
   */
  Candidate retry(Reader reader, Candidate cached, long budget) {
    PlanTrial.Outcome best = trial.run(reader).getFirst();
    boolean decided = best.progress() != PlanTrial.Progress.NONE;
    Candidate winner = decided ? best.candidate() : cached;
    remember(winner, decided ? best.examined() : Math.max(budget, best.examined()));
    return winner;
  }

  private void remember(Candidate winner, long works) {
    cache.put(
        collection,
        shape,
        new PlanCache.Entry(winner.name(), names(), works, outline(winner.rows()), filtered));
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
