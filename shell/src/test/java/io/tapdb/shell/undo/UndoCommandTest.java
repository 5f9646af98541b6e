// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.shell.ToolRun;
import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class UndoCommandTest {
  @TempDir private Path directory;

  @Test
  void threeCommandsTakeAMistakeBack() throws IOException, InterruptedException {
    ToolRun.silence();
    TestNode node = TestNode.start(directory);
    try (TapClient client = node.client("test")) {
      String uri = node.uri("test");
      TapCollection<Document> orders = client.database().collection("orders");
      ToolRun.of("undo", uri, "--enable");
      orders.insertMany(
          IntStream.range(0, 1200)
              .mapToObj(id -> new Document("_id", id).append("price", 9))
              .toList());
      orders.updateMany(new Document(), Document.parse("{$set: {price: 0}}"));
      orders.updateOne(new Document("_id", 7), Document.parse("{$inc: {price: 5}}"));

      String line =
          ToolRun.of("undo", uri)
              .out()
              .lines()
              .filter(each -> each.contains("updateMany"))
              .findFirst()
              .orElseThrow();
      assertThat(line).contains("$set price", "test.orders", "1,200");
      String id = line.replaceFirst("^\\W*(\\w+).*", "$1");
      assertThat(ToolRun.of("undo", uri, id).out())
          .contains("1,199 documents can be put back", "--apply");
      ToolRun applied = ToolRun.of("undo", uri, id, "--apply");

      assertThat(applied.code()).isEqualTo(3);
      assertThat(applied.out()).contains("1 with a later write", "test.orders_conflicts_" + id);
      assertThat(orders.countDocuments(new Document("price", 9))).isEqualTo(1199);
      assertThat(ToolRun.of("undo", uri, "--apply").err()).contains("need the id of a statement");
    } finally {
      node.close();
    }
  }
}
