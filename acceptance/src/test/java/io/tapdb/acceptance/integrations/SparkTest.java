// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapCollection;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonArray;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the jobs of {@code examples/spark}; the last test adds orders and kills a member. */
@Tag("clients")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SparkTest {
  private static final int ORDERS = 10_000;

  @AutoClose private static Example example;
  private static TestCluster set;

  @BeforeAll
  static void install(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws IOException {
    example = new Example(directory);
    example.install("spark");
    example.load("examples/spark/orders.js");
    set = example.set();
  }

  @Test
  @Order(1)
  void eachPartitionerReadsAllOrdersFromSecondaries() throws IOException {
    for (int member = 0; member < set.size(); member++) {
      set.direct(member).database("shop").runCommand(new Document("profile", 2));
    }
    List<String> printed = example.type("examples/spark/submit Partitions").awaitSuccess().lines();

    assertThat(printed)
        .filteredOn(line -> line.matches("\\w+Partitioner \\[.*"))
        .hasSize(5)
        .allSatisfy(
            line -> {
              BsonArray sizes = BsonArray.parse(line.substring(line.indexOf('[')));
              assertThat(sizes.stream().mapToInt(size -> size.asInt32().getValue()).sum())
                  .isEqualTo(ORDERS);
              assertThat(sizes.size() == 1).isEqualTo(line.startsWith("Single"));
            });
    List<Document> reads = new ArrayList<>();
    for (int member = 0; member < set.size(); member++) {
      reads.addAll(reads(member));
    }
    assertThat(reads(set.awaitPrimary())).isEmpty();
    assertThat(reads)
        .filteredOn(read -> read.toJson().contains("$skip"))
        .isNotEmpty()
        .allSatisfy(
            page -> {
              assertThat(page.getString("planSummary")).startsWith("IXSCAN");
              assertThat(page.getLong("keysExamined")).isLessThan(ORDERS / 2);
              assertThat(page.getLong("docsExamined")).isZero();
            });
  }

  private static List<Document> reads(int member) {
    return set.direct(member)
        .database("shop")
        .collection("system.profile")
        .find(new Document("ns", "shop.orders"))
        .toList();
  }

  @Test
  @Order(2)
  void aResultIsWrittenBack() throws IOException {
    example.collection("reports", "revenue").insertOne(Document.parse("{_id: 'fig', old: true}"));
    example.type("examples/spark/submit Revenue").awaitSuccess();
    assertThat(example.report("revenue"))
        .containsExactlyInAnyOrder(
            revenue("apple", 375_000),
            revenue("fig", 750_000),
            revenue("pear", 1_125_000),
            revenue("plum", 1_500_000));
  }

  private static Document revenue(String item, long cents) {
    return new Document("_id", item).append("orders", ORDERS / 4L).append("cents", cents);
  }

  @Test
  @Order(3)
  void aStreamMissesNothingOverAFailoverAndARestart() throws IOException {
    set.parameter("periodicNoopIntervalSecs", 1);
    TapCollection<Document> orders = example.collection("shop", "orders");
    Terminal job = follow();
    orders.insertMany(List.of(order(-1, 99), order(-2, 100)));
    orders.updateOne(new Document("_id", 1), Document.parse("{$set: {quantity: 200}}"));
    List<Document> large = new ArrayList<>(List.of(order(-2, 100), order(1, 200)));
    Runnable allCopied =
        () -> assertThat(example.report("largeOrders")).containsExactlyInAnyOrderElementsOf(large);
    job.achieves(allCopied);

    set.process(set.awaitPrimary()).kill();
    large.add(order(-3, 300));
    orders.insertOne(large.getLast());
    job.achieves(allCopied);

    job.kill();
    large.add(order(-4, 400));
    orders.insertOne(large.getLast());
    follow().achieves(allCopied);
  }

  private static Terminal follow() throws IOException {
    return example.type("examples/spark/submit LargeOrders").awaitText("Following");
  }

  private static Document order(int id, int quantity) {
    return new Document("_id", id).append("item", "fig").append("quantity", quantity);
  }
}
