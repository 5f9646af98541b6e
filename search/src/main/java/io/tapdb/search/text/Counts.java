// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.search.text.TextRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.SimpleCollector;
import org.apache.lucene.search.TopScoreDocCollectorManager;

/** Makes {@code $$SEARCH_META}: the number of all matches, and the buckets of the facets. */
final class Counts {
  /** In a buffer that doubles, and in the document that is made of it. */
  private static final int COPIES_OF_RESULT = 3;

  private final Search search;
  private final Query query;
  private final TextRequest.Counting counting;
  private final Map<String, Buckets> facets = new LinkedHashMap<>();

  /** Checks the facets against the index, but counts nothing yet. */
  Counts(Search search, Query query) {
    this.search = search;
    this.query = query;
    counting = search.request().counting();
    counting.facets().forEach((name, facet) -> facets.put(name, Buckets.of(facet, search)));
  }

  Doc meta() throws IOException {
    DocWriter meta = new DocWriter();
    try (QueryMemory.Part memory = search.cost().part("the buckets of a facet")) {
      meta.open("count").put(counting.total() ? "total" : "lowerBound", count()).close();
      if (!facets.isEmpty()) {
        meta.open("facet");
        for (Map.Entry<String, Buckets> facet : facets.entrySet()) {
          List<Doc> buckets = facet.getValue().result();
          long bytes = buckets.stream().mapToLong(Doc::length).sum();
          search.cost().meter().count(bytes);
          memory.add(COPIES_OF_RESULT * bytes);
          meta.open(facet.getKey()).putDocs("buckets", buckets).close();
        }
        meta.close();
      }
    } finally {
      facets.values().forEach(Buckets::close);
    }
    return meta.build();
  }

  private long count() throws IOException {
    if (facets.isEmpty()) {
      return counting.total() ? search.searcher().count(query) : lowerBound();
    }
    List<Buckets> together = new ArrayList<>();
    for (Map.Entry<String, Buckets> facet : facets.entrySet()) {
      if (counting.unaffected().contains(facet.getKey())) {
        fill(search.query(facet.getKey()), List.of(facet.getValue()));
      } else {
        together.add(facet.getValue());
      }
    }
    return fill(query, together);
  }

  /** With equal scores, Lucene stops once it has counted beyond the threshold. */
  private long lowerBound() throws IOException {
    TopScoreDocCollectorManager first = new TopScoreDocCollectorManager(1, counting.threshold());
    return search.searcher().search(new ConstantScoreQuery(query), first).totalHits.value();
  }

  /** Hands all matches to some facets, and returns their number. */
  private long fill(Query matches, List<Buckets> buckets) throws IOException {
    return search
        .searcher()
        .search(
            matches,
            new CollectorManager<Filler, Long>() {
              @Override
              public Filler newCollector() {
                return new Filler(buckets, search.scope().operation().meter());
              }

              @Override
              public Long reduce(Collection<Filler> fillers) {
                return fillers.stream().mapToLong(filler -> filler.matches).sum();
              }
            });
  }

  private static final class Filler extends SimpleCollector {
    private static final int WORK_OF_FACET = 8;

    private final List<Buckets> facets;
    private final WorkMeter meter;
    private long matches;

    Filler(List<Buckets> facets, WorkMeter meter) {
      this.facets = facets;
      this.meter = meter;
    }

    @Override
    protected void doSetNextReader(LeafReaderContext leaf) throws IOException {
      for (Buckets facet : facets) {
        facet.begin(leaf.reader());
      }
    }

    @Override
    public void collect(int document) throws IOException {
      matches++;
      for (Buckets facet : facets) {
        meter.count(WORK_OF_FACET + facet.add(document));
      }
    }

    @Override
    public void finish() throws IOException {
      for (Buckets facet : facets) {
        facet.end();
      }
    }

    @Override
    public ScoreMode scoreMode() {
      return ScoreMode.COMPLETE_NO_SCORES;
    }
  }
}
