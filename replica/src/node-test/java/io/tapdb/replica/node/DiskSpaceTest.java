// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.replica.data.NodeData;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** When the data of a node lack disk space. */
class DiskSpaceTest {
  @Test
  void aFullMemoryEngineLacksDiskSpaceOnlyIfASegmentIsRefused() throws IOException {
    try (TestNode node = TestNode.with().volatileStore().start()) {
      NodeData data = node.node().data();
      node.fill("c", 1, 1, "a: #");
      data.maintenance().onProblem(new DiskFullException("the memory is used up"));
      // leaves no spare, like the roll of a segment
      data.oplog().truncateAfter(data.oplog().last());
      assertThat(data.lacksDiskSpace()).isFalse();

      node.disk().capacity(0);
      data.wakeFlusher();
      node.threads().settle();
      assertThat(data.lacksDiskSpace()).isTrue();
      node.disk().capacity(Long.MAX_VALUE);
      data.wakeFlusher();
      node.threads().settle();
      assertThat(data.lacksDiskSpace()).isFalse();
    }
  }
}
