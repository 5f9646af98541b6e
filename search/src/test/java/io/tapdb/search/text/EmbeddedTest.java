// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Metadata;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: embedded documents match one by one, and can be the hits themselves. */
class EmbeddedTest {
  private static final TextIndex ORDERS =
      new TextIndex(
          """
          {mappings: {dynamic: true, fields: {boxes: {
             type: 'embeddedDocuments', dynamic: true, storedSource: {include: ['size']},
             fields: {items: {type: 'embeddedDocuments', dynamic: true, storedSource: true}}}}}}""",
          """
          {_id: 'a', paid: true, boxes: [{size: 1, colour: 'red', items: [{n: 1}, {n: 2}]},
                                         7, {size: 2, colour: 'blue', items: {n: 3}}]}""",
          "{_id: 'b', paid: false, boxes: [{size: 2, colour: 'red', items: [{n: 4}]}]}",
          "{_id: 'c', paid: true}");

  private static String within(String path, String operator) {
    return "embeddedDocument: {path: '" + path + "', operator: {" + operator + "}}";
  }

  private static List<Integer> items(String operator) {
    String request = operator + ", returnScope: {path: 'boxes.items'}, returnStoredSource: true";
    return ORDERS.rows(request).stream().map(item -> item.get("n").int32()).toList();
  }

  @Test
  void conditionsHoldForOneElement() {
    String both =
        """
        compound: {must: [{equals: {path: 'boxes.size', value: 2}},
                          {text: {path: 'boxes.colour', query: 'red'}}]}""";
    assertThat(ORDERS.matches(within("boxes", both))).isEqualTo("2");
    assertThat(ORDERS.matches(both)).isEmpty();
    assertThat(ORDERS.matches(within("boxes.items", "equals: {path: 'boxes.items.n', value: 3}")))
        .isEqualTo("1");
  }

  @Test
  void aNegationStaysInItsLevel() {
    String notRed = "compound: {mustNot: {text: {path: 'boxes.colour', query: 'red'}}}";
    assertThat(ORDERS.ids(within("boxes", notRed))).containsExactly(1);
    assertThat(ORDERS.ids(notRed)).containsExactly(1, 2, 3);
  }

  @ParameterizedTest
  @CsvSource({"sum, 3", "maximum, 2", "minimum, 1", "mean, 1.5"})
  void scoresAddUpAsAsked(String aggregate, double score) {
    String request =
        """
        embeddedDocument: {path: 'boxes', score: {embedded: {aggregate: 'HOW'}},
          operator: {exists: {path: 'boxes.size', score: {boost: {path: 'boxes.size'}}}}},
        sort: {paid: -1}""";
    assertThat(ORDERS.scores(request.replace("HOW", aggregate))).containsExactly(score, 2.0);
  }

  @Test
  void embeddedDocumentsAreFoundByThoseAroundThem() {
    assertThat(items("hasRoot: {operator: {equals: {path: 'paid', value: true}}}"))
        .containsExactly(1, 2, 3);
    assertThat(
            items(
                "hasAncestor: {ancestorPath: 'boxes', operator: {equals: {path: 'boxes.size', value: 2}}}"))
        .containsExactly(3, 4);
    assertThat(items("exists: {path: 'boxes.items.n'}, sort: {'boxes.items.n': -1}"))
        .containsExactly(4, 3, 2, 1);
  }

  @Test
  void embeddedDocumentsAreFoundByThoseInsideThem() {
    String request =
        within("boxes.items", "range: {path: 'boxes.items.n', gte: 3}")
            + ", returnScope: {path: 'boxes'}, returnStoredSource: true";
    assertThat(ORDERS.ids(request)).containsExactly(1, 2);
  }

  @Test
  void aHitIsCutAndKnowsItsRoot() {
    Doc box =
        ORDERS
            .rows(
                """
                text: {path: 'boxes.colour', query: 'blue'}, highlight: {path: 'boxes.colour'},
                returnScope: {path: 'boxes'}, returnStoredSource: true""")
            .getFirst();
    assertThat(box).hasToString(Json.parse("{size: 2}").toString());
    assertThat(Metadata.SEARCH_ROOT_DOCUMENT_ID.of(box).string()).isEqualTo("a");
    assertThat(Metadata.SEARCH_HIGHLIGHTS.of(box).toString()).contains("blue");
  }
}
