// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.replica.changestream.Signal;
import io.tapdb.replica.node.CursorOpener;
import io.tapdb.replica.node.OpenCursor;
import org.junit.jupiter.api.Test;

/** A bug that shows while a cursor is read. */
class BrokenCursorTest {
  private static final class EndlessRecursion implements QueryCursor {
    private int closes;

    @Override
    public int fill(DocWriter array, Batch batch, Operation operation) {
      throw new StackOverflowError();
    }

    @Override
    public boolean isExhausted() {
      return false;
    }

    @Override
    public void detach() {
      // it holds no snapshot
    }

    @Override
    public void close() {
      closes++;
    }
  }

  @Test
  void costsTheCursorButFailsATestsNode() {
    TestNode node = TestNode.start();
    EndlessRecursion broken = new EndlessRecursion();
    OpenCursor.Keeping keeping = new OpenCursor.Keeping(false, Signal.NONE, Doc.EMPTY);
    long id =
        node.node()
            .context()
            .cursors()
            .add(new Namespace("test", "c"), broken, keeping, new CursorOpener("test", "", null))
            .id();
    String getMore = "{getMore: {$numberLong: '" + id + "'}, collection: 'c'}";

    node.fails("test", 1, getMore);

    node.fails("test", 43, getMore);
    assertThat(broken.closes).isEqualTo(1);
    assertThat(node.faults()).isEmpty();
    assertThat(TestNode.show(node.ok("{serverStatus: 1}"), "asserts.internal")).isEqualTo("1");
    assertThatThrownBy(node::close).hasMessageContaining("internal errors");
  }
}
