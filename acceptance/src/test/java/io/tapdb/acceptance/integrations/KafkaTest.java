// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.integrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapCollection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/kafka}: a broker, and a worker with MongoDB's connectors and Debezium. */
@Tag("clients")
class KafkaTest {
  private final List<String> ofMongodb = new ArrayList<>();
  private final List<String> ofDebezium = new ArrayList<>();

  @AutoClose private Example example;
  private TapCollection<Document> stock;
  private Terminal worker;
  private Terminal mongodbTopic;
  private Terminal debeziumTopic;

  @BeforeEach
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    example = new Example(directory);
    example.install("kafka");
    example.load("examples/kafka/stock.js");
    stock = example.collection("shop", "stock");
    example.type("examples/kafka/run broker").awaitText("Kafka Server started");
    startWorker();
    mongodbTopic = example.type("examples/kafka/run consume mongodb.shop.stock");
    debeziumTopic = example.type("examples/kafka/run consume debezium.shop.stock");
  }

  private void startWorker() throws IOException {
    worker =
        example.type(
            "examples/kafka/run connect mongodb-source.json mongodb-sink.json debezium.json");
    worker.awaitText("Created connector debezium");
  }

  @Test
  void everyChangeArrivesInOrderOverAFailoverAndARestart() throws IOException {
    expect("insert apple", "r - apple=5");
    expect("insert pear", "r - pear=3");
    awaitExpected();

    change("fig");
    awaitExpected();

    change("lime");
    example.set().process(example.set().awaitPrimary()).kill();
    change("plum");
    awaitExpected();

    worker.stop();
    change("quince");
    startWorker();
    awaitExpected();
  }

  /** Makes a change of each kind. */
  private void change(String item) {
    Document id = new Document("_id", item);
    stock.insertOne(new Document(id).append("quantity", 1));
    expect("insert " + item, "c - " + item + "=1");
    stock.replaceOne(id, new Document("quantity", 2));
    expect("replace " + item, "u " + item + "=1 " + item + "=2");
    stock.deleteOne(id);
    expect("delete " + item, "d " + item + "=2 -");
    stock.insertOne(new Document(id).append("quantity", 3));
    expect("insert " + item, "c - " + item + "=3");
    stock.updateOne(id, Document.parse("{$inc: {quantity: 1}}"));
    expect("update " + item, "u " + item + "=3 " + item + "=4");
  }

  private void expect(String fromMongodb, String fromDebezium) {
    ofMongodb.add(fromMongodb);
    ofDebezium.add(fromDebezium);
  }

  private void awaitExpected() {
    worker.achieves(
        () -> {
          assertThat(events(mongodbTopic, KafkaTest::mongodbEvent)).isEqualTo(ofMongodb);
          assertThat(events(debeziumTopic, KafkaTest::debeziumEvent)).isEqualTo(ofDebezium);
          assertThat(example.report("stock"))
              .containsExactlyInAnyOrderElementsOf(stock.find().toList());
        });
  }

  private static List<String> events(Terminal topic, Function<Document, String> summary) {
    return topic.lines().stream()
        .filter(line -> line.startsWith("{"))
        .map(Document::parse)
        .map(summary)
        .toList();
  }

  private static String mongodbEvent(Document event) {
    return event.get("operationType") + " " + event.get("documentKey", Document.class).get("_id");
  }

  private static String debeziumEvent(Document event) {
    return event.get("op")
        + " "
        + image(event.getString("before"))
        + " "
        + image(event.getString("after"));
  }

  private static String image(String json) {
    if (json == null) {
      return "-";
    }
    Document item = Document.parse(json);
    return item.get("_id") + "=" + item.get("quantity");
  }
}
