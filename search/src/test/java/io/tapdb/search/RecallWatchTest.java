// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.searchindex.Recall;
import org.junit.jupiter.api.Test;

/**
 * Goal: a member measures the recall of its vector indexes by itself, and follows their changes.
 */
class RecallWatchTest {
  private final SearchedEngine engine = new SearchedEngine();

  private void insertAndWait(int from, int to) {
    for (int id = from; id < to; id++) {
      engine.test.insert("{_id: " + id + ", t: 'a', v: [" + id + ", 0]}");
    }
    // a check takes a pass or two, and is followed by a rest of ten times as long
    for (int i = 0; i < 8; i++) {
      engine.settle();
    }
  }

  private Recall recall(String index) {
    return engine.status(index).getFirst().recall();
  }

  @Test
  void eachIndexWithVectorsGetsAFigure() {
    engine.create("text", SearchedEngine.TEXT);
    engine.create("vectors", SearchedEngine.VECTORS);
    engine.create(
        "both",
        "{mappings: {fields: {v: {type: 'vector', numDimensions: 2, similarity: 'euclidean'}}}}");
    insertAndWait(0, 1);
    assertThat(recall("vectors")).isNull();

    insertAndWait(1, 3);
    assertThat(recall("vectors")).isEqualTo(new Recall("v", 1, 3)).isEqualTo(recall("both"));
    assertThat(recall("text")).isNull();

    engine.drop("both");
    insertAndWait(3, 5);
    assertThat(recall("vectors")).isEqualTo(new Recall("v", 1, 5));
  }
}
