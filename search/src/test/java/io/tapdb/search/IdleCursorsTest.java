// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.search.index.HeapDirectories;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The overlays that cursors keep are in an account, also after the files have caught up. */
class IdleCursorsTest {
  private static final int DOCUMENT_BYTES = 400_000;

  private final SearchedEngine engine = new SearchedEngine(new HeapDirectories());
  private final List<QueryCursor> cursors = new ArrayList<>();

  /** Leaves so many cursors on an overlay with one large document. */
  private void leaveCursors(int count) {
    engine.test.insert("{t: 'tea', other: '" + "x".repeat(DOCUMENT_BYTES) + "'}");
    for (int i = 0; i < count; i++) {
      cursors.add(engine.open("[" + SearchedEngine.text("tea") + "]", ReadAt.NEWEST));
      cursors.getLast().detach();
    }
    engine.settle();
  }

  private long documentsOfNode() {
    return engine.test.engine().search().heapBytes() / DOCUMENT_BYTES;
  }

  private long documentsOfCursors() {
    return cursors.stream().mapToLong(cursor -> cursor.heldBytes() / DOCUMENT_BYTES).sum();
  }

  @Test
  void theNodePaysOnceWithinItsBudgetAndCursorsBeyondIt() {
    engine.create("default", SearchedEngine.TEXT);
    engine.settle();

    leaveCursors(10);
    assertThat(documentsOfNode()).isEqualTo(1);
    assertThat(documentsOfCursors()).isZero();

    for (int i = 0; i < 6; i++) {
      leaveCursors(1);
    }
    assertThat(documentsOfNode()).isEqualTo(5);
    assertThat(documentsOfCursors()).isEqualTo(2);

    cursors.forEach(QueryCursor::close);
    assertThat(engine.test.engine().search().heapBytes()).isZero();
  }
}
