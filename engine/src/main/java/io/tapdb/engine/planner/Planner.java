// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NormalForm;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.CollectionScan;
import io.tapdb.engine.plan.NoRows;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.SortMemory;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.KeyRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the candidate plans of a query: by {@code _id}, by an index that bounds the keys or
 * provides the order, by one index for each branch of an {@code $or}, or by a collection scan.
 *
 * <p>It reads the filter in its {@link NormalForm}. If several indexes are suitable, a cheap
 * heuristic puts the most promising first; {@link PlanTrial} decides by trying them. Used for one
 * query.
 *
 * <p>An access path ({@link Access}) is <em>narrow</em> if its bounds can be expected to beat a
 * collection scan. It is <em>wide</em> if it may read as much or more, as for a negation or an
 * index whose first field has no bounds.
 */
public final class Planner {
  /** The name of the plan that scans the collection. */
  static final String NATURAL = "$natural";

  /** The heap charged for each interval of the index bounds. */
  static final int INTERVAL_BYTES = 32;

  /**
   * What the planners of a node share.
   *
   * @param special plans for the operators that have their own kinds of indexes
   */
  public record Shared(List<SpecialAccess> special, LeadingValues leadingValues) {}

  private final CollectionEntry collection;
  private final LeadingValues leadingValues;
  private final QuerySpec spec;
  private final SortMemory memory;
  private final FindRequest.Options options;
  private final Hint hint;
  private final AllowedIndexes allowed;
  private final AccessPaths paths;
  private final MoveGuard guard;

  /**
   * Creates the planner.
   *
   * @param context will run the plan, and holds its memory
   * @param options whether a collection scan is allowed, and the options about index keys
   * @param allowed null unless an administrator has restricted the query
   */
  public Planner(
      ScanContext context,
      QuerySpec given,
      SortMemory memory,
      FindRequest.Options options,
      Shared shared,
      AllowedIndexes allowed) {
    this.leadingValues = shared.leadingValues();
    this.collection = context.collection();
    WorkMeter meter = context.operation().meter();
    this.spec = given.withFilter(NormalForm.of(given.filter(), meter));
    this.guard =
        context.isPinned()
            ? MoveGuard.NONE
            : new MoveGuard(spec, given.filter(), collection.isTimeSeries(), false);
    this.memory = memory;
    this.options = options;
    this.allowed = allowed;
    this.hint = allowed == null ? Hint.of(spec.hint(), collection) : Hint.NONE;
    List<IndexEntry> usable = hint.allowed(collection);
    this.paths =
        new AccessPaths(
            context,
            spec,
            new Predicates(spec.filter(), meter),
            allowed == null ? usable : usable.stream().filter(allowed::contains).toList(),
            shared.special(),
            options.sortBytes());
    context.hold(INTERVAL_BYTES * paths.scope().predicates().weight());
  }

  /**
   * All plans worth trying, the most promising first; at least one.
   *
   * @param perJoinRow whether the query is planned for each row of a join
   */
  public List<Candidate> candidates(boolean perJoinRow) {
    List<Candidate> candidates = new ArrayList<>();
    List<Access> accesses = chooseAccesses(perJoinRow);
    MoveGuard shared = guard.among(accesses);
    accesses.forEach(access -> candidates.add(Candidate.of(access, spec, memory, shared)));
    return candidates;
  }

  /** Whether the {@link AllowedIndexes} leave a way to answer the query. */
  public boolean hasAllowedPlan() {
    try {
      return !candidates(false).getFirst().isScan() || scanDirection() != 0;
    } catch (TapdbException failed) {
      if (failed.code() == ErrorCode.NO_QUERY_EXECUTION_PLANS
          || failed.code() == ErrorCode.INDEX_NOT_FOUND) {
        return false;
      }
      throw failed;
    }
  }

  /** Whether the filter has an operator that only its own kind of index can answer. */
  public boolean needsOwnIndex() {
    return paths.needsOwnIndex(spec.filter());
  }

  /** The query with its conditions and the indexes that it may use. */
  public PlanningScope scope() {
    return paths.scope();
  }

  /**
   * The access paths worth trying. The first rule that applies decides:
   *
   * <ol>
   *   <li>The query dictates the path: by an operator that needs its own index, a hint of an alias
   *       index, {@code min} or {@code max}, or a tailable cursor.
   *   <li>One path is clearly best: no rows for a filter that is always false, a lookup by {@code
   *       _id}, or a distinct scan, which seeks from one value to the next.
   *   <li>All suitable paths compete.
   * </ol>
   */
  private List<Access> chooseAccesses(boolean perJoinRow) {
    List<Access> required = paths.required();
    if (!required.isEmpty()) {
      return required;
    }
    OrAccess branches = new OrAccess(paths, paths.scope().conditions());
    if (branches.isRequired()) {
      return branches.all();
    }
    if (hint.index() != null && hint.index().isAlias()) {
      // the index has no keys: it only names the order in which the records are stored
      return List.of(byScan(false));
    }
    if (options.keys().isBounded()) {
      return List.of(byMinMax(options.keys()));
    }
    if (options.tailable()) {
      // only in the natural order do new documents come after all that have been read
      return List.of(byScan(hint.natural() < 0));
    }
    if (spec.filter() == Always.FALSE && !collection.isTimeSeries()) {
      return List.of(new Access("EOF", new NoRows("EOF"), true));
    }
    Access byId = hint.index() == null && !collection.isTimeSeries() ? paths.byId() : null;
    if (byId != null && AccessPaths.needsNoRival(byId, perJoinRow)) {
      return List.of(byId);
    }
    List<IndexAccess> indexAccesses = paths.all();
    OnePerValue onePerValue = spec.onePerValue();
    Access directDistinctScan =
        onePerValue == null || !branches.all().isEmpty()
            ? null
            : DistinctAccess.direct(indexAccesses, onePerValue);
    if (directDistinctScan != null) {
      return List.of(directDistinctScan);
    }
    List<Access> distinctScans =
        onePerValue == null ? List.of() : DistinctAccess.all(indexAccesses, onePerValue);
    indexAccesses.removeIf(indexAccess -> !indexAccess.choice().hasAllMatches());
    List<Access> competitors =
        competingAccesses(indexAccesses, branches, perJoinRow, !distinctScans.isEmpty());
    if (byId != null) {
      competitors.replaceAll(each -> each.name().equals(byId.name()) ? byId : each);
    }
    competitors.addAll(0, distinctScans);
    return competitors;
  }

  /**
   * Collects, in this order: the scan of a time series, indexes that bound the keys or give the
   * sort order, special indexes, plans for an {@code $or}, and wide paths. If there are none, falls
   * back on the hinted index or a collection scan.
   */
  private List<Access> competingAccesses(
      List<IndexAccess> indexAccesses,
      OrAccess branches,
      boolean perJoinRow,
      boolean hasDistinctScan) {
    List<Access> found = new ArrayList<>();
    boolean indexGivesOrder = spec.sort() != null;
    if (collection.isTimeSeries() && hint.index() == null && allowed == null) {
      SeriesAccess series = new SeriesAccess(scope(), hint, options.keys());
      if (series.readsOneRowPerSeries() || series.isLikeIndex()) {
        found.add(series.access(scanDirection(), memory));
      }
      if (series.readsOneRowPerSeries()) {
        return found;
      }
      // a trial sees the first rows only, but to fetch all one by one costs more than a merge
      indexGivesOrder &= spec.skipLimit().limit() > 0 || !series.givesOrder();
    }
    for (IndexAccess indexAccess : indexAccesses) {
      if (indexAccess.choice().isBounded() || (indexGivesOrder && indexAccess.isOrdered())) {
        found.add(indexAccess.access());
      }
    }
    found.addAll(paths.optional());
    boolean hasNarrowIndex = hasNarrow(found);
    found.addAll(branches.all());
    // A narrow path costs at most twice a scan. But it may lose the trial to a path that meets
    // documents repeatedly and costs more in the end, so then the scan has to compete too.
    boolean scanMayBeCheaper =
        !hasNarrowIndex || (!perJoinRow && mayYieldDuplicates(indexAccesses, branches));
    if (scanMayBeCheaper && mayAddWideAccesses()) {
      boolean tryUnboundedIndexes = !perJoinRow && !hasNarrow(found);
      addWideAccesses(indexAccesses, tryUnboundedIndexes, found);
    }
    if (found.isEmpty() && (!hasDistinctScan || mayAddWideAccesses())) {
      found.add(hint.index() == null ? byScan(scanDirection() < 0) : byHintedIndex());
    }
    return found;
  }

  private static boolean hasNarrow(List<Access> accesses) {
    for (Access access : accesses) {
      if (access.narrow()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a path may meet a document more than once: by several keys of an array, or in several
   * branches of an {@code $or}.
   */
  private static boolean mayYieldDuplicates(List<IndexAccess> indexAccesses, OrAccess branches) {
    for (IndexAccess indexAccess : indexAccesses) {
      if (indexAccess.choice().isBounded() && indexAccess.choice().bounds().mayRepeatDocuments()) {
        return true;
      }
    }
    return !branches.all().isEmpty();
  }

  /**
   * Whether wide paths may compete. Not for a time series, if hints or settings restrict the plan,
   * or if the result would depend on the plan: when it includes index keys, or is expected in the
   * insertion order of a capped collection.
   */
  private boolean mayAddWideAccesses() {
    return hint == Hint.NONE
        && allowed == null
        && options.allowScan()
        && !collection.isTimeSeries()
        && !(collection.isCapped() && spec.sort() == null && !spec.consumer().ignoresOrder())
        && !spec.needed().metadata().contains(Metadata.INDEX_KEY);
  }

  /**
   * Adds the wide paths that may win: scans of unbounded indexes (see {@link WideAccess}), and the
   * collection scan unless an index saves the sort.
   */
  private void addWideAccesses(
      List<IndexAccess> indexAccesses, boolean tryUnboundedIndexes, List<Access> found) {
    boolean sorts = spec.sort() != null;
    // with arrays, the order may take many keys for each document
    boolean givesOrder =
        sorts
            && found.stream().anyMatch(Access::ordered)
            && indexAccesses.stream()
                .noneMatch(
                    indexAccess ->
                        indexAccess.choice().index().isMultikey() && indexAccess.isOrdered());
    List<IndexAccess> unbounded = new ArrayList<>(tryUnboundedIndexes ? indexAccesses : List.of());
    unbounded.removeIf(
        indexAccess -> indexAccess.choice().isBounded() || (sorts && indexAccess.isOrdered()));
    found.addAll(WideAccess.among(unbounded, scope(), leadingValues));
    if (!givesOrder && !found.isEmpty() && WideAccess.isWorthLooking(scope())) {
      found.add(byScan(false));
    }
  }

  /** The direction of a scan that a hint or the settings name: 1, -1, or 0 if they name none. */
  private int scanDirection() {
    return allowed == null ? hint.natural() : allowed.scanDirection();
  }

  private Access byScan(boolean backward) {
    List<Filter> conditions = paths.scope().conditions();
    SeriesAccess series =
        collection.isTimeSeries() ? new SeriesAccess(scope(), hint, options.keys()) : null;
    boolean filtersByScan = !conditions.isEmpty() && (series == null || !series.isLikeIndex());
    if (!options.allowScan() && filtersByScan && !isInternal(collection.namespace())) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "error processing query: it needs a collection scan, and 'notablescan' is set");
    }
    if (series != null) {
      return series.access(backward ? -1 : 1, memory);
    }
    Filter filter = conditions.isEmpty() ? null : Filters.and(conditions);
    return new Access(
        NATURAL,
        new CollectionScan(collection, filter, backward, options.tailable(), null)
            .returning(spec.scanned()),
        spec.sort() == null);
  }

  private static boolean isInternal(Namespace namespace) {
    return Catalog.isOfNode(namespace.database()) || namespace.collection().startsWith("system.");
  }

  /** A hint is followed even if a sparse or partial index lacks some of the matching documents. */
  private Access byHintedIndex() {
    IndexChoice choice = IndexChoice.hinted(hint.index(), paths.scope());
    if (choice == null) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "error processing query: the filter has no condition for the hinted "
              + hint.index().definition().kind().name()
              + " index "
              + hint.index().name());
    }
    return new IndexAccess(choice, paths.scope()).access();
  }

  private Access byMinMax(KeyRequest keys) {
    if (hint.index() == null) {
      throw new TapdbException(
          ErrorCode.NO_QUERY_EXECUTION_PLANS,
          "When using min()/max() a hint of which index to use must be provided");
    }
    IndexChoice choice = IndexChoice.between(hint.index(), keys, spec.collation(), scope().meter());
    return new IndexAccess(choice, paths.scope()).access();
  }

  /** The whole plan over an access path: with sort, skip and limit. */
  public Candidate candidate(Access access) {
    return Candidate.of(access, spec, memory, guard);
  }
}
