// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: search indexes are read and compared as MongoDB lists them. */
class SearchIndexTest {
  private static SearchIndex listed(String definition) {
    return SearchIndex.listed(
            List.of(Json.parse("{name: 'i', latestDefinition: " + definition + "}")))
        .getFirst();
  }

  @Test
  void aMissingTypeIsImpliedAndADroppedIndexIsGone() {
    assertThat(listed("{fields: []}").type()).isEqualTo("vectorSearch");
    assertThat(listed("{mappings: {}}").type()).isEqualTo("search");
    assertThat(
            SearchIndex.listed(
                List.of(Json.parse("{name: 'i', status: 'DELETING', latestDefinition: {}}"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {a: 1, b: {c: 2.0}}        | {b: {c: 2}, a: 1} | true  | true
          {a: 1, norms: 1, more: {}} | {a: 1}            | false | true
          {a: {title: {type: 1}}}    | {a: {}}           | false | false
          {a: 1}                     | {a: 1, b: 1}      | false | false
          {a: [1, 2]}                | {a: [1]}          | false | false
          {a: [{b: 1}]}              | {a: [{b: 2}]}     | false | false
          """)
  void onlyMongoDbAddsDefaults(String present, String wanted, boolean inTapdb, boolean inMongoDb) {
    assertThat(listed(present).fits(listed(wanted), false)).isEqualTo(inTapdb);
    assertThat(listed(present).fits(listed(wanted), true)).isEqualTo(inMongoDb);
  }
}
