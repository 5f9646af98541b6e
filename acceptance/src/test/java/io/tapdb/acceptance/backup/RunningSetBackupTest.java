// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.SharedSet;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.TestCluster;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Goal: the commands {@code tapdb backup} and {@code tapdb restore} undo a mistake in a set. */
@ExtendWith(SharedSet.class)
class RunningSetBackupTest {
  @TempDir private Path directory;

  @Test
  void aDroppedCollectionComesBackOnAllMembers(TestCluster set) throws Exception {
    try (TapClient client = set.connect("&w=3")) {
      TapCollection<Document> orders = client.database("shop").collection("orders");
      orders.insertMany(IntStream.range(0, 1000).mapToObj(n -> new Document("n", n)).toList());
      orders.createIndex(new Document("n", 1));
      String before = set.hash(0, "shop");
      String uri = set.uri("").replace("/test?", "/?");
      ToolProcess.run("backup", uri, "--dir", directory);
      orders.drop();
      assertThat(set.hash(0, "shop")).isNotEqualTo(before);

      ToolProcess.run("restore", uri, "--dir", directory, "--ns", "shop.orders");
      set.awaitEqual();
      assertThat(IntStream.range(0, set.size()).mapToObj(member -> set.hash(member, "shop")))
          .containsOnly(before);
      assertThat(orders.listIndexes()).extracting("name").containsExactly("_id_", "n_1");
    }
  }
}
