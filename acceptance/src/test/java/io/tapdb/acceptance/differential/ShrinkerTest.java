// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final List<BsonDocument> SCRIPT =
      Values.parseAll(
          """
          {create: 'c'},
          {insert: 'c', documents: [{_id: 1, a: 1}, {_id: 2, a: [3, 77, 4], b: 5}, {_id: 3}]},
          {find: 'c', filter: {$or: [{b: 1}, {a: {$not: {$size: 2}}}]}, limit: 3}
          """);

  private static String text(List<BsonDocument> script) {
    return Values.text(new BsonArray(script));
  }

  @Test
  void onlyWhatThePropertyNeedsRemains() {
    assertThat(Shrinker.shrink(SCRIPT, 500, part -> text(part).matches(".*77.*\\$size.*")))
        .isEqualTo(
            Values.parseAll(
                "{insert: 'c', documents: [{_id: 2, a: [77]}]}, {find: 'c', filter: {a: {$size: 2}}}"));
  }

  @Test
  void theLastCommandStays() {
    assertThat(Shrinker.shrink(SCRIPT, 500, part -> true))
        .isEqualTo(Values.parseAll("{find: 'c'}"));
  }

  @Test
  void failedAttemptsAreLimitedAndChangeNothing() {
    List<List<BsonDocument>> tried = new ArrayList<>();
    assertThat(text(Shrinker.shrink(SCRIPT, 20, part -> !tried.add(part)))).isEqualTo(text(SCRIPT));
    assertThat(tried).hasSize(20);
  }
}
