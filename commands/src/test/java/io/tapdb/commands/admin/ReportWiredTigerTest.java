// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: programs that look for WiredTiger find it on request, with what collectors read of it. */
class ReportWiredTigerTest {
  @Test
  void theNameAndTheSectionComeTogether() {
    try (TestNode node = TestNode.start()) {
      Doc usual = node.ok("{serverStatus: 1, wiredTiger: 1}");
      assertThat(TestNode.at(usual, "storageEngine.name").string()).isEqualTo("rocksdb");
      assertThat(usual.has("wiredTiger")).isFalse();

      node.ok("admin", "{setParameter: 1, reportWiredTiger: true}");
      Doc status = node.ok("{serverStatus: 1}");
      assertThat(TestNode.at(status, "storageEngine.name").string()).isEqualTo("wiredTiger");
      assertThat(TestNode.at(status, "storageEngine.tapdbName").string()).isEqualTo("rocksdb");
      assertThat(
              List.of(
                  "cache.pages read into cache",
                  "cache.pages requested from the cache",
                  "session.open session count"))
          .allMatch(path -> TestNode.at(status, "wiredTiger." + path).isNumber());
    }
  }
}
