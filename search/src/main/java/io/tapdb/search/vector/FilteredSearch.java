// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.SearchTrace;
import io.tapdb.document.search.vector.Nearest;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.search.cost.MeteredSearcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.lucene.index.LeafReaderContext;

/**
 * Finds the nearest records that pass any filters.
 *
 * <p>What the search index cannot tell is left to an ordinary index if that finds few records.
 * Otherwise it is tested on the documents of the nearest vectors, which is cheap if many pass. If
 * too few do, the collection is asked for all that match, and only those are searched. A record may
 * have several vectors, so more are fetched until there are enough records.
 */
final class FilteredSearch implements AutoCloseable {
  /** Finding and testing one vector costs about as much as a scan takes for so many documents. */
  private static final int COST_OF_TEST = 64;

  /** It costs so many times as much as finding a record in an index, and its vector here. */
  private static final int TEST_TO_LOOKUP = 8;

  private final SegmentSearch search;
  private final Nearest nearest;
  private final MeteredSearcher searcher;
  private final QueryMemory.Part memory;
  private final int documents;

  /** Null unless the search is explained. */
  private final SearchTrace trace;

  private final List<SplitFilter> filters = new ArrayList<>();
  private final SearchEffort effort;
  private long bytes;
  private int rounds;

  /** The costliest way in which a condition has been tested. */
  private Filtering filtering = Filtering.NONE;

  private enum Filtering {
    NONE("none"),
    SEARCH_INDEX("searchIndex"),
    ORDINARY_INDEX("ordinaryIndex"),
    NEAREST_DOCUMENTS("nearestDocuments"),
    COLLECTION("collectionQuery");

    private final String word;

    Filtering(String word) {
      this.word = word;
    }
  }

  FilteredSearch(VectorField field, Nearest nearest, MeteredSearcher searcher, SearchScope scope) {
    this.nearest = nearest;
    this.searcher = searcher;
    this.trace = scope.trace();
    this.memory = scope.operation().queryMemory().part("a vector search");
    this.effort = new SearchEffort(field, searcher.cost().meter(), more -> hold(bytes + more));
    this.search = new SegmentSearch(field, nearest.vector(), searcher.getIndexReader(), effort);
    this.documents = searcher.getIndexReader().maxDoc();
  }

  void require(Filter filter, FilterScope filterScope) throws IOException {
    // with more matches than this, enough are among the nearest vectors for testing to be cheaper
    int few = (int) Math.sqrt((double) TEST_TO_LOOKUP * nearest.limit() * documents);
    SplitFilter split = SplitFilter.of(filter, filterScope);
    filters.add(split.resolvedIfFew(few));
    if (split.hasRest()) {
      note(filters.getLast().hasRest() ? Filtering.NEAREST_DOCUMENTS : Filtering.ORDINARY_INDEX);
    }
  }

  private void note(Filtering way) {
    filtering = way.compareTo(filtering) > 0 ? way : filtering;
  }

  /** The way that the search has taken so far, as {@code explain} shows it. */
  private Doc way() {
    DocWriter way = new DocWriter().put("filter", filtering.word).put("rounds", rounds);
    effort.write(way);
    return way.build();
  }

  /** The nearest of some of Lucene's documents, of which several may belong to a record. */
  List<Neighbor> documentsIn(Selection selection) throws IOException {
    return find(selection, nearest.limit());
  }

  /** The best vector of each of the nearest records, in their order. */
  List<Neighbor> best() throws IOException {
    if (nearest.isExact()) {
      resolve();
    }
    return best(nearest.limit());
  }

  private List<Neighbor> best(int limit) throws IOException {
    long count = hasRest() ? 4L * limit : limit;
    while (true) {
      if (count > Math.max(4L * limit, documents / COST_OF_TEST) && hasRest()) {
        resolve();
        count = limit;
      }
      List<Neighbor> near = find(selection(), count);
      List<Neighbor> kept = passing(near, limit);
      if (kept.size() == limit || near.size() < count) {
        return kept;
      }
      // half as many again as the share that has passed so far makes necessary
      count = (long) (count * Math.max(2, 1.5 * limit / Math.max(0.5, kept.size())));
    }
  }

  /** The records with the best average of their vectors that pass, among those with a near one. */
  List<Neighbor> bestOnAverage() throws IOException {
    resolve();
    Selection selection = selection();
    if (!nearest.isExact()) {
      long[] ids = best(nearest.candidates()).stream().mapToLong(Neighbor::recordId).toArray();
      selection = Selection.allOf(List.of(selection, Selection.ofRecords(ids, searcher)));
    }
    int count = 0;
    for (LeafReaderContext leaf : searcher.getLeafContexts()) {
      count += selection.in(leaf).cardinality();
    }
    charge(2L * count);
    return round(selection, count, 0).stream()
        .collect(
            Collectors.groupingBy(Neighbor::recordId, Collectors.averagingDouble(Neighbor::score)))
        .entrySet()
        .stream()
        .map(record -> new Neighbor(-1, record.getKey(), record.getValue().floatValue()))
        .sorted(Neighbor.BEST_FIRST)
        .limit(nearest.limit())
        .toList();
  }

  private List<Neighbor> find(Selection selection, long count) throws IOException {
    int bounded = (int) Math.min(count, documents);
    // the last vectors in view are the least certain, so a larger count needs room behind it
    long room = count > nearest.limit() ? 2L * bounded : 0;
    int candidates = nearest.isExact() ? 0 : (int) Math.max(nearest.candidates(), room);
    charge(Math.max(bounded, candidates));
    return round(selection, bounded, candidates);
  }

  private List<Neighbor> round(Selection selection, int count, int candidates) throws IOException {
    rounds++;
    note(selection == Selection.ALL ? Filtering.NONE : Filtering.SEARCH_INDEX);
    return search.find(selection, count, candidates);
  }

  /** Charges so many vectors, and a few sets with a bit for each document. */
  private void charge(long vectors) {
    hold(vectors * Neighbor.BYTES + documents / 2);
  }

  private void hold(long total) {
    memory.resize(total);
    bytes = total;
  }

  private List<Neighbor> passing(List<Neighbor> near, int limit) throws IOException {
    Map<Long, Neighbor> kept = new LinkedHashMap<>();
    for (Neighbor neighbor : near) {
      if (kept.size() < limit && !kept.containsKey(neighbor.recordId()) && passes(neighbor)) {
        kept.put(neighbor.recordId(), neighbor);
      }
    }
    return List.copyOf(kept.values());
  }

  private boolean passes(Neighbor neighbor) throws IOException {
    for (SplitFilter filter : filters) {
      if (!filter.restMatches(neighbor)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasRest() {
    return filters.stream().anyMatch(SplitFilter::hasRest);
  }

  private void resolve() throws IOException {
    note(hasRest() ? Filtering.COLLECTION : Filtering.NONE);
    for (int i = 0; i < filters.size(); i++) {
      filters.set(i, filters.get(i).resolved());
    }
  }

  private Selection selection() {
    return Selection.allOf(filters.stream().map(SplitFilter::indexed).toList());
  }

  @Override
  public void close() {
    memory.close();
    if (trace != null) {
      trace.vectorSearch(nearest.path(), way());
    }
  }
}
