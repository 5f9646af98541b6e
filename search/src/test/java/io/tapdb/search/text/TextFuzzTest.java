// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchTrace;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: odd values in a definition, a document or a search give a result or an error for the user,
 * and never another exception. Valid samples have some of their values replaced.
 */
@Tag("full")
class TextFuzzTest {
  private static final Doc DEFINITION =
      Json.parse(
          """
          {mappings: {dynamic: true, fields: {
             t: [{type: 'string', analyzer: 'own', multi: {m: {type: 'string', ignoreAbove: 99}}},
                 {type: 'autocomplete', minGrams: 1, maxGrams: 4, analyzer: 'own'}, {type: 'token'}],
             n: {type: 'number', representation: 'int64'}, g: {type: 'geo', indexShapes: true},
             v: {type: 'knnVector', dimensions: 2, similarity: 'cosine'},
             e: {type: 'embeddedDocuments', dynamic: true, storedSource: true}}},
           storedSource: {exclude: ['e.t']},
           synonyms: [{name: 's', analyzer: 'own', source: {collection: 'w'}}],
           analyzers: [{name: 'own', charFilters: [{type: 'mapping', mappings: {z: 'a b'}}],
             tokenizer: {type: 'whitespace', maxTokenLength: 9},
             tokenFilters: [{type: 'wordDelimiterGraph'}, {type: 'stopword', tokens: ['of']},
               {type: 'regex', pattern: 'x+', replacement: 'y', matches: 'all'},
               {type: 'edgeGram', minGram: 1, maxGram: 3}]}]}""");

  private static final Doc RECORD =
      Json.parse(
          """
          {_id: 1, t: ['of a-b xz. Two', 'a b'], u: 'a b', n: [1, 2.5], d: {$date: '2024-01-01T00:00:00Z'},
           v: [1, 2], e: [{t: 'a b', n: 1}, {t: 'b'}],
           g: [{type: 'Point', coordinates: [1, 1]},
               {type: 'Polygon', coordinates: [[[0, 0], [2, 0], [2, 2], [0, 0]]]}]}""");

  private static final List<Doc> REQUESTS =
      Json.parse(
              """
              {all: [
               {text: {path: ['t', {wildcard: '*'}], query: 'a b', fuzzy: {maxEdits: 1, prefixLength: 1}},
                highlight: {path: ['t', 'u'], maxNumPassages: 2, maxCharsToExamine: 9}, scoreDetails: true},
               {phrase: {path: 't', query: 'a-b of xz', slop: 1, synonyms: 's'}, highlight: {path: 't'}},
               {text: {path: 't', query: 'a-b', synonyms: 's'}, sort: {n: -1, t: 1}},
               {autocomplete: {path: 't', query: 'a b', fuzzy: {}}, highlight: {path: 't'}},
               {wildcard: {path: 't', query: 'a*', allowAnalyzedField: true}, highlight: {path: 't'}},
               {regex: {path: 'u', query: 'a.*', allowAnalyzedField: true}, returnStoredSource: true},
               {queryString: {defaultPath: 'u', query: 'a~1 t:[a TO b] "a b"^2'}, scoreDetails: true},
               {moreLikeThis: {like: {t: 'a', u: ['b']}}, highlight: {path: 'u'}},
               {span: {near: {slop: 1, clauses: [{term: {path: 'u', query: 'a'}},
                 {first: {operator: {term: {path: 'u', query: 'b'}}, endPositionLte: 2}}]}},
                highlight: {path: 'u'}, scoreDetails: true},
               {near: {path: 'n', origin: 1, pivot: 2, score: {boost: {value: 2}}}, scoreDetails: true},
               {near: {path: 'g', origin: {type: 'Point', coordinates: [0, 0]}, pivot: 2}},
               {geoWithin: {path: 'g', circle: {center: {type: 'Point', coordinates: [1, 1]}, radius: 9}}},
               {geoShape: {path: 'g', relation: 'contains',
                 geometry: {type: 'LineString', coordinates: [[1, 0.5], [2, 1]]}}},
               {exists: {path: 'n', score: {function: {multiply: [{log: {path: 'n'}}, {constant: 2},
                 {gauss: {path: 'n', origin: 1, scale: 2}}]}}}, scoreDetails: true},
               {knnBeta: {path: 'v', vector: [1, 1], k: 1, filter: {in: {path: 'n', value: [1, 2]}}},
                scoreDetails: true},
               {embeddedDocument: {path: 'e', operator: {text: {path: 'e.t', query: 'b'}}},
                highlight: {path: 'e.t'}, scoreDetails: true, count: {threshold: 1}},
               {hasRoot: {operator: {range: {path: 't', gte: 'a'}}}, returnScope: {path: 'e'},
                returnStoredSource: true, scoreDetails: true, sort: {'e.n': 1}},
               {facet: {operator: {compound: {should: [{range: {path: 'n', gt: 0, lte: 9}}],
                  mustNot: {equals: {path: 't', value: 'q', doesNotAffect: 'a'}}}},
                 facets: {a: {type: 'string', path: 't', numBuckets: 1},
                          b: {type: 'number', path: 'n', boundaries: [0, 2], default: 'x'}}}}]}""")
          .get("all")
          .doc()
          .documents();

  private static final List<Value> ODD =
      Json.parse(
              """
              {all: [null, true, 0, 1, -1, 2, 0.5, -0.0, 90, 180, 2147483647, 1e-300, 3e38, 1e308,
                {$numberDouble: 'NaN'}, {$numberDouble: '-Infinity'}, {$numberDecimal: '1'},
                {$numberLong: '9223372036854775807'}, {$date: '1960-01-01T00:00:00Z'}, [], {}, [[]],
                '', ' ', '.', '*', '$1', '\\\\', '(', 'a\\u0000b', 'of', 'x', 'a-b-c a', '😀.😀', '*:*',
                'a^1e99', '/[/', '[* TO *]', 't', 'n', 'g', 'e', 'e.t', 'v', 'd']}""")
          .get("all")
          .doc()
          .values();

  /** Replaces about one of so many values. */
  private static Doc changed(Doc document, int oneOf, RandomGenerator random) {
    DocWriter changed = new DocWriter();
    for (FieldCursor field = document.fields(); field.next(); ) {
      Value value = field.value();
      if (random.nextInt(oneOf) == 0) {
        value = ODD.get(random.nextInt(ODD.size()));
      } else if (value.isDocument() || value.isArray()) {
        value = Value.of(changed(value.doc(), oneOf, random)).withType(value.type());
      }
      changed.put(field, value);
    }
    return changed.build();
  }

  @Test
  void nothingButUsersErrors() {
    AtomicInteger found = new AtomicInteger();
    Seeds.forEach(
        30,
        random -> {
          try (TextIndex index = index(random)) {
            index.collections.put(
                "w",
                List.of(Json.parse("{mappingType: 'equivalent', synonyms: ['a', 'of b c', 'x']}")));
            for (Doc request : REQUESTS) {
              found.addAndGet(run(index, request));
              run(index, changed(request, 8, random));
            }
          }
        });
    Seeds.assertCovered(found.get(), 500);
  }

  private static TextIndex index(RandomGenerator random) {
    List<Doc> records = List.of(RECORD, changed(RECORD, 4, random), changed(RECORD, 12, random));
    try {
      return new TextIndex(changed(DEFINITION, 50, random), records);
    } catch (TapdbException refused) {
      return new TextIndex(DEFINITION, records);
    }
  }

  private static int run(TextIndex index, Doc request) {
    int rows = 0;
    index.trace = new SearchTrace("test.c", "default", true);
    try (Hits hits = index.search(request)) {
      hits.meta();
      for (; hits.next(); rows++) {
        Doc row = hits.row(index.record(hits.recordId()));
        assertThat(Metadata.SEARCH_SCORE.of(row).float64()).isGreaterThanOrEqualTo(0);
      }
    } catch (TapdbException refused) {
      assertThat(refused.getMessage()).isNotBlank();
    } catch (RuntimeException | AssertionError bug) {
      throw new AssertionError(request.toString(), bug);
    }
    return rows;
  }
}
