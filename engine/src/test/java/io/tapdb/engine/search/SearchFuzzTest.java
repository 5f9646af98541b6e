// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.TapdbException;
import io.tapdb.engine.TestEngine;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Goal: no input ends in anything but a result or an error with a code. Method: valid indexes,
 * documents, filters and stages in which a value is replaced by an awkward one.
 */
class SearchFuzzTest {
  private static final Pattern VALUE =
      Pattern.compile("(?<=[:,] |\\[)(-?[\\d.]+|'[^']*'|\\[[^\\[\\]{}]*]|\\{[^\\[\\]{}]*})");
  private static final String[] AWKWARD = {
    "null",
    "[]",
    "{}",
    "''",
    "'text'",
    "'2d'",
    "'$$NOW'",
    "'\"-\"'",
    "true",
    "0",
    "-1",
    "90",
    "-180",
    "1e308",
    "-1e308",
    "1e-320",
    "NaN",
    "Infinity",
    "[[]]",
    "[0, 0]",
    "[[0, 0]]",
    "{a: 1}",
    "{$numberDecimal: '1E+6000'}",
    "{$minKey: 1}"
  };
  private static final String RING = "[[[0, 0], [9, 0], [9, 9], [0, 0]]]";
  private static final String POLYGON = "{type: 'Polygon', coordinates: " + RING + "}";
  private static final String POINT = "{type: 'Point', coordinates: [5, 1]}";
  private static final List<String> INDEXES =
      List.of(
          "{key: {g: '2dsphere', a: 1}}",
          "{key: {p: '2d'}, bits: 20, min: -90, max: 90}",
          "{key: {s: 'text', a: 1}, weights: {s: 2}, default_language: 'en', language_override: 'l'}");
  private static final List<String> DOCUMENTS =
      List.of(
          "{g: " + POLYGON + ", p: [1, 2], s: 'tea', l: 'de', a: 1}",
          "{g: [" + POINT + ", [3, 4]], p: [[1, 2], {x: 3, y: 4}], s: ['tea', 'cake']}",
          "{g: {type: 'MultiLineString', coordinates: " + RING + "}}");
  private static final List<String> FILTERS =
      List.of(
          "{g: {$geoWithin: {$geometry: " + POLYGON + "}}, a: 1}",
          "{g: {$geoIntersects: {$geometry: {type: 'LineString', coordinates: [[0, 0], [7, 1]]}}}}",
          "{g: {$geoWithin: {$centerSphere: [[1, 2], 2]}}}",
          "{p: {$geoWithin: {$centerSphere: [[1, 2], 0.1]}}}",
          "{p: {$geoWithin: {$center: [[1, 2], 2]}}}",
          "{p: {$geoWithin: {$box: [[1, 2], [5, 6]]}}}",
          "{p: {$geoWithin: {$polygon: [[1, 2], [5, 6], [0, 7]]}}}",
          "{g: {$near: {$geometry: " + POINT + ", $minDistance: 1, $maxDistance: 900000}}}",
          "{p: {$near: [1, 2, 30], $minDistance: 1}}",
          "{p: {$nearSphere: [1, 2], $minDistance: 0.01}}",
          "{$text: {$search: 'tea -\"cake\"', $language: 'en'}, a: 1}");
  private static final String STAGE =
      "[{$geoNear: {near: [1, 2], spherical: 1, key: 'p', distanceField: 'd', includeLocs: 'g.0',"
          + " minDistance: 0, distanceMultiplier: 2, query: {a: 1}}}, {$set: {m: {$meta: 'sortKey'}}}]";

  private static int answered;

  private static String mutated(String json, RandomGenerator random) {
    if (random.nextInt(5) == 0) {
      return json;
    }
    Matcher old = VALUE.matcher(json);
    if (!old.find(random.nextInt(json.length()))) {
      return json;
    }
    String other = AWKWARD[random.nextInt(AWKWARD.length)];
    return json.substring(0, old.start()) + other + json.substring(old.end());
  }

  private static void attempt(String json, RandomGenerator random, Consumer<String> use) {
    String text = mutated(json, random);
    try {
      use.accept(text);
      answered++;
    } catch (TapdbException refused) {
      assertThat(refused.getMessage()).isNotEmpty();
    } catch (RuntimeException | AssertionError crash) {
      throw new AssertionError(text, crash);
    }
  }

  @Test
  void awkwardInputIsAnsweredOrRefused() {
    answered = 0;
    Seeds.forEach(
        80,
        random -> {
          Searches db = new Searches();
          INDEXES.forEach(spec -> attempt(spec, random, db.engine::createIndex));
          for (int i = 0; i < 3; i++) {
            DOCUMENTS.forEach(document -> attempt(document, random, db::insert));
            attempt(STAGE, random, db::aggregate);
          }
          FILTERS.forEach(
              filter -> attempt(filter, random, text -> db.find(TestEngine.query(text))));
          assertThat(db.engine.problems()).isEmpty();
        });
    Seeds.assertCovered(answered, 800);
  }
}
