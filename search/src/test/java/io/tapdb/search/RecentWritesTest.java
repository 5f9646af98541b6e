// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.request.ReadAt;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: every operator sees a document that was just written as it sees one in the files. Method:
 * the same queries before and after the indexer has run must give the same rows and scores.
 */
@Tag("full")
class RecentWritesTest {
  private static final String DEFINITION =
      """
      {mappings: {dynamic: true, fields: {
        t: [{type: 'string', multi: {en: {type: 'string', analyzer: 'lucene.english'}}},
            {type: 'autocomplete'}],
        bare: {type: 'string', norms: 'omit'}, docs: {type: 'string', indexOptions: 'docs'},
        k: {type: 'token'}, n: {type: 'number'}, at: {type: 'geo'},
        parts: {type: 'embeddedDocuments', dynamic: true}}}}
      """;

  private static final List<String> DOCUMENTS =
      List.of(
          "{_id: 1, t: 'green tea and black teas', k: 'b', n: 3, bare: 'tea tea', yes: true}",
          "{_id: 2, t: ['green', 'tea pot'], k: ['a', 'c', 'a'], n: [1, 7.5], d: {$date: '2020-01-01T00:00:00Z'}}",
          "{_id: 3, t: '', n: null, sub: {s: 'tea'}}",
          "{_id: 4, t: 'coffee', docs: 'tea tea', k: 'c'}",
          "{_id: 5, t: 'tea', at: {type: 'Point', coordinates: [1, 2]}, n: -2}",
          "{_id: 6, t: 'black tea', parts: [{s: 'leaf'}, {s: 'bag'}]}",
          "{_id: 7}",
          "{_id: 8, t: 'teapot of green green tea', k: 'a', n: 3, bare: 'tea', yes: false}");

  private static final List<String> SEARCHES =
      """
      text: {path: 't', query: 'green tea'}, highlight: {path: 't'}
      text: {path: {wildcard: '*'}, query: 'tea'}
      text: {path: {value: 't', multi: 'en'}, query: 'teas', fuzzy: {maxEdits: 1}}
      text: {path: ['bare', 'docs'], query: 'tea'}
      phrase: {path: 't', query: 'green tea'}
      phrase: {path: 't', query: 'green teas', slop: 5}
      autocomplete: {path: 't', query: 'tea'}
      wildcard: {path: 't', query: 'te*', allowAnalyzedField: true}
      regex: {path: 't', query: '.*a[sp].*', allowAnalyzedField: true}
      queryString: {defaultPath: 't', query: 'tea AND NOT black'}
      equals: {path: 'k', value: 'a'}
      equals: {path: 'yes', value: true}
      in: {path: 'n', value: [1, 3]}
      range: {path: 'n', gt: 2}
      range: {path: 'k', gte: 'b'}
      near: {path: 'n', origin: 2, pivot: 1}
      near: {path: 'd', origin: {$date: '2020-01-02T00:00:00Z'}, pivot: 1000}
      exists: {path: 'k'}
      exists: {path: '_id'}, sort: {k: -1}
      exists: {path: '_id'}, sort: {n: 1}
      compound: {must: {exists: {path: 't'}}, mustNot: {equals: {path: 'n', value: 3}}}
      text: {path: 't', query: 'tea', score: {function: {path: {value: 'n', undefined: 1}}}}
      geoWithin: {path: 'at', circle: {center: {type: 'Point', coordinates: [1, 2]}, radius: 9}}
      embeddedDocument: {path: 'parts', operator: {text: {path: 'parts.s', query: 'bag'}}}
      facet: {facets: {k: {type: 'string', path: 'k'}, n: {type: 'number', path: 'n', boundaries: [0, 2, 9]}}}
      """
          .lines()
          .toList();

  private static List<List<String>> results(SearchedEngine engine) {
    String shown =
        "{$project: {s: {$meta: 'searchScore'}, h: {$meta: 'searchHighlights'}, m: '$$SEARCH_META'}}";
    return SEARCHES.stream()
        .map(search -> "[{$search: {" + search + "}}, {$limit: 6}, " + shown + "]")
        .map(pipeline -> engine.aggregate(pipeline, ReadAt.NEWEST))
        .toList();
  }

  @Test
  void aRecordOnTheHeapIsFoundLikeOneInTheFiles() {
    // each record is a segment of its own if those that need a real one come first
    List<Integer> order = List.of(3, 4, 5, 0, 1, 2, 6, 7);
    SearchedEngine engine = new SearchedEngine();
    engine.create("default", DEFINITION);
    engine.settle();
    for (int next : order) {
      engine.test.insert(DOCUMENTS.get(next));
      assertThat(engine.found("none")).isEmpty();
    }
    List<List<String>> recent = results(engine);
    assertThat(engine.count("documentsIndexed")).isZero();
    engine.settle();
    List<List<String>> settled = results(engine);
    for (int i = 0; i < SEARCHES.size(); i++) {
      assertThat(recent.get(i)).as(SEARCHES.get(i)).isNotEmpty().isEqualTo(settled.get(i));
    }
  }
}
