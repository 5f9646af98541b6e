// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.planner.Candidate;
import io.tapdb.engine.planner.Conjunction;
import io.tapdb.engine.planner.PlanTrial;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.query.SearchExample;
import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Asks the planner how it would answer one costly search if its collection had more indexes. */
final class WhatIf {
  /** The planner's plan with some new indexes: those that it reads, and the work of one run. */
  record Outcome(List<NewIndex> indexes, double work) {}

  /** The present plans are not tried for more rows than this. */
  private static final int MAX_TRIED = 50_000;

  /** Nor for more than this, to see whether they do better than when the search was recorded. */
  private static final int MAX_REMEASURED = 10_000;

  /** A less usual proposal has to need less than this share of the work. */
  private static final double CLEARLY_LESS = 0.7;

  private final Queries queries;
  private final ReadView view;
  private final CollectionEntry collection;
  private final Operation operation;
  private final CostlySearch search;
  private final SearchExample example;
  private final ParsedQuery query;
  private final Consumer<IndexEntry> serving;
  private double presentWork;

  /** The first field of the index from which the second sample comes, or null. */
  private String sampledField;

  private double weight;
  private double weightInIndex;

  /**
   * Parses the example of a search.
   *
   * @param serving gets the present indexes that turn out to serve it
   */
  WhatIf(
      Queries queries,
      ReadView view,
      CostlySearch search,
      Consumer<IndexEntry> serving,
      Operation operation) {
    this.serving = serving;
    this.queries = queries;
    this.view = view;
    this.operation = operation;
    this.search = search;
    this.example = SearchExample.of(search);
    this.collection = view.find(example.request().namespace());
    this.query = example.parse(queries, operation);
    this.presentWork = (double) example.work();
  }

  CostlySearch search() {
    return search;
  }

  /** The paths that the search compares with one value. */
  List<String> equalities() {
    try (ScanContext context = context(collection)) {
      return Conjunction.of(queries.plans().planner(query, context).scope()).equal();
    }
  }

  /**
   * Whether no index could be much better than those that the collection has by now. If one could,
   * this measures the {@link #presentWork}.
   */
  boolean isServed() {
    if (isServed(leastWork())) {
      return true;
    }
    long rows = example.work() / SearchExample.MIN_GAIN / SearchExample.WORK_PER_ROW;
    presentPlan(Math.min(MAX_REMEASURED, rows))
        .ifPresent(plan -> presentWork = (double) SearchExample.WORK_PER_ROW * plan.examined());
    return false;
  }

  /** The work of one run when it was recorded. */
  long recordedWork() {
    return example.work();
  }

  /** The same, unless it has become far less. */
  double presentWork() {
    return presentWork;
  }

  /** Whether an index that has come since has cut its work, as far as advice would have to. */
  boolean hasImproved() {
    return presentWork < (double) example.work();
  }

  private double leastWork() {
    return (double) SearchExample.WORK_PER_ROW * Math.max(1, example.found());
  }

  /** Tries the present plans for little more work than a new index would need. */
  private boolean isServed(double newWork) {
    return presentPlan((long) Math.min(MAX_TRIED, SearchExample.MIN_GAIN * newWork / 2))
        .isPresent();
  }

  private Optional<PlanTrial.Finished> presentPlan(long rows) {
    try (ScanContext context = context(collection)) {
      Optional<PlanTrial.Finished> good =
          PlanTrial.of(context).cheapestWithin(candidates(context), rows);
      good.ifPresent(finished -> noteIndexes(finished.plan().rows()));
      return good;
    }
  }

  private void noteIndexes(PlanNode step) {
    if (step.index() != null) {
      serving.accept(step.index());
    }
    step.inputs().forEach(this::noteIndexes);
  }

  /** The best of the proposals; null if none is worth its indexes. */
  Outcome best(KeyProposals proposals, DocumentSample sample) {
    Outcome best = null;
    try (ScanContext context = context(collection)) {
      List<DocumentSample> samples = samples(sample, context);
      for (List<Doc> keys : proposals.of(queries.plans().planner(query, context).scope())) {
        List<NewIndex> indexes =
            keys.stream()
                .map(
                    key -> new NewIndex(collection.namespace(), key, query.collation().forStored()))
                .filter(this::isMissing)
                .toList();
        Outcome outcome = with(indexes, samples);
        if (outcome != null && (best == null || outcome.work < CLEARLY_LESS * best.work)) {
          best = outcome;
        }
      }
    }
    return best == null || saving(best) == 0 || isServed(best.work) ? null : best;
  }

  /** An index that has been created as advised is not spare, even if no trial ends soon with it. */
  private boolean isMissing(NewIndex index) {
    Optional<IndexEntry> present = index.in(collection, this::hasDirection);
    present.ifPresent(serving);
    return present.isEmpty();
  }

  /** Whether it matters to the search in which direction an index has a field. */
  private boolean hasDirection(String path) {
    return example.onePerValue() != null || example.request().sort().has(path);
  }

  /** The outcome with indexes that were proposed for other searches; null if it reads none. */
  Outcome sharing(List<NewIndex> indexes, DocumentSample sample) {
    try (ScanContext context = context(collection)) {
      return with(indexes, samples(sample, context));
    }
  }

  /** The work that a scan of an index can have although the last samples show none. */
  double unseenWork(NewIndex index) {
    boolean isWithin = index.paths().getFirst().equals(sampledField);
    return SearchExample.WORK_PER_ROW * (isWithin ? Math.min(weight, weightInIndex) : weight);
  }

  /**
   * A sample of a large collection may miss all that the search reads, so the documents of its
   * present index are a second one.
   */
  private List<DocumentSample> samples(DocumentSample ofCollection, ScanContext context) {
    PlanNode step = candidates(context).getFirst().rows();
    while (step instanceof Fetch fetch) {
      step = fetch.input();
    }
    long documents = example.work() / SearchExample.WORK_PER_ROW;
    weight = ofCollection.weight();
    if (!(step instanceof IndexScan scan)) {
      return List.of(ofCollection);
    }
    DocumentSample ofScan = DocumentSample.ofScan(scan, documents, context);
    sampledField = scan.index().fields().getFirst().path().text();
    weightInIndex = ofScan.weight();
    return List.of(ofCollection, ofScan);
  }

  /**
   * The cheapest of the planner's plans that read one of these indexes; null if it has none.
   *
   * @param samples that of the collection first; the highest estimate counts
   */
  Outcome with(List<NewIndex> indexes, List<DocumentSample> samples) {
    Map<Integer, NewIndex> byTable = new HashMap<>();
    List<IndexEntry> all = new ArrayList<>(collection.indexes());
    for (NewIndex index : indexes) {
      int table = imaginedTable(byTable.size());
      byTable.put(table, index);
      try (ScanContext context = context(collection)) {
        all.add(index.imagined(table, samples.getFirst(), context));
      } catch (TapdbException failed) {
        // such as for parallel arrays; another proposal may still do
        operation.checkForInterrupt();
        if (failed.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT) {
          throw failed;
        }
        return null;
      }
    }
    try (ScanContext context = context(withIndexes(all))) {
      List<PlanEstimate> estimates =
          samples.stream()
              .map(each -> new PlanEstimate(each, query.filter(), example.found(), context))
              .toList();
      List<Candidate> plans = candidates(context);
      double presentWaste = leastWasteInOrder(plans, estimates.getFirst(), byTable.keySet());
      return plans.stream()
          .map(plan -> outcome(plan, estimates, byTable, presentWaste))
          .filter(outcome -> !outcome.indexes.isEmpty())
          .min(Comparator.comparingDouble(Outcome::work))
          .orElse(null);
    }
  }

  static int imaginedTable(int number) {
    return Tables.id(Tables.IN_MEMORY - 1 - number, Tables.RANGE);
  }

  /** Of the present plans that a limit ends; 0 if there is none. */
  private static double leastWasteInOrder(
      List<Candidate> plans, PlanEstimate estimate, Set<Integer> newTables) {
    return plans.stream()
        .filter(estimate::endsEarly)
        .filter(
            plan ->
                estimate.of(plan).indexes().stream().noneMatch(i -> newTables.contains(i.table())))
        .mapToDouble(estimate::wasteOf)
        .min()
        .orElse(0);
  }

  /**
   * A sample does not tell whether the waste of a plan lies before its first results or behind
   * them. If a present plan reads in the same order, its real work shows that.
   */
  private Outcome outcome(
      Candidate plan,
      List<PlanEstimate> estimates,
      Map<Integer, NewIndex> byTable,
      double presentWaste) {
    List<PlanEstimate.Cost> costs = estimates.stream().map(each -> each.of(plan)).toList();
    List<NewIndex> read =
        costs.getFirst().indexes().stream()
            .map(index -> byTable.get(index.table()))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    double work = costs.stream().mapToDouble(PlanEstimate.Cost::work).max().orElseThrow();
    PlanEstimate first = estimates.getFirst();
    if (presentWaste > 0 && first.endsEarly(plan)) {
      work = Math.max(work, example.work() * Math.min(1, first.wasteOf(plan) / presentWaste));
    }
    return new Outcome(read, Math.max(work, leastWork()));
  }

  /**
   * The work that all runs of the search would have been spared, beside the present indexes; 0 if
   * that is too little.
   */
  long saving(Outcome outcome) {
    double left =
        Math.max(
            search.work() * outcome.work / example.work(),
            (double) SearchExample.WORK_PER_ROW * search.found());
    double now = search.work() * presentWork / example.work();
    return now > SearchExample.MIN_GAIN * left ? Math.round(now) - Math.round(left) : 0;
  }

  /**
   * The planner is asked as for a row of a join, because it then looks into no index to narrow its
   * choice.
   */
  private List<Candidate> candidates(ScanContext context) {
    return queries.plans().planner(query, context).candidates(true);
  }

  private CollectionEntry withIndexes(List<IndexEntry> indexes) {
    return new CollectionEntry(
        collection.namespace(),
        collection.uuid(),
        collection.recordTable(),
        collection.options(),
        indexes,
        collection.version());
  }

  private ScanContext context(CollectionEntry of) {
    ScanContext context = ScanContext.borrowed(view, of);
    context.operation(operation);
    return context;
  }
}
