// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.TapTimeoutException;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import io.tapdb.testkit.NarrowLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a document that takes longer than all of the driver's checks crosses the line once. */
@Tag("full")
class DriverOnNarrowLineTest {
  /** A check is overdue after 3.5 s, and a megabyte takes 7 s. */
  private static final String IMPATIENT = "heartbeatFrequencyMS=500&connectTimeoutMS=3000";

  private static final int BYTES_PER_SECOND = 140_000;
  private static final int MEGABYTE = 1_000_000;
  private static final int QUEUE_BYTES = 8 << 20;

  @AutoClose private static RunningServer node;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    node = RunningServer.start(directory, Map.of());
  }

  private static TapClient client(int port, String options) {
    return TapClient.connect("tapdb://127.0.0.1:" + port + "/test?" + options);
  }

  private static Document document(String id, int bytes) {
    return new Document("_id", id).append("text", "x".repeat(bytes));
  }

  private static void insert(TapClient client, Document document) {
    client.database("test").collection("large").insertOne(document);
  }

  private static Document find(TapClient client, String id) {
    return client.database("test").collection("large").find(new Document("_id", id)).first();
  }

  private static void assertCrossesOnce(NarrowLine line, String options, Document document) {
    long bytes = document.getString("text").length();
    try (TapClient client = client(line.port(), options)) {
      insert(client, document);
      assertThat(document.equals(find(client, document.getString("_id")))).isTrue();
    }
    assertThat(line.bytesUp()).isBetween(bytes, bytes * 11 / 10);
    assertThat(line.bytesDown()).isBetween(bytes, bytes * 11 / 10);
  }

  @Test
  void aDocumentCrossesOnceInEachDirection() throws IOException {
    try (NarrowLine line = new NarrowLine(node.port(), BYTES_PER_SECOND, QUEUE_BYTES)) {
      assertCrossesOnce(line, IMPATIENT, document("once", MEGABYTE));
    }
  }

  @Test
  @Tag("release")
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void soDoesALargeOneWithTheDefaultOptions() throws IOException {
    try (NarrowLine line = new NarrowLine(node.port(), 1_500_000 / 8, QUEUE_BYTES)) {
      assertCrossesOnce(line, "", document("default", 15 * MEGABYTE));
    }
  }

  @Test
  void aLineThatDiesDuringATransferIsNoticed() throws IOException {
    try (NarrowLine line = new NarrowLine(node.port(), BYTES_PER_SECOND, QUEUE_BYTES);
        TapClient client = client(line.port(), IMPATIENT + "&serverSelectionTimeoutMS=5000")) {
      CompletableFuture<Void> insert =
          CompletableFuture.runAsync(() -> insert(client, document("dead", 15 * MEGABYTE)));
      Eventually.until("the document moves", () -> line.bytesUp() > 100_000);
      line.die();
      assertThatThrownBy(insert::join)
          .hasCauseInstanceOf(TapNetworkException.class)
          .hasMessageContaining("did not answer");
    }
  }

  @Test
  void theUsersTimeLimitEndsATransferThatMoves() throws IOException {
    try (NarrowLine line = new NarrowLine(node.port(), BYTES_PER_SECOND, QUEUE_BYTES);
        TapClient client = client(line.port(), "timeoutMS=8000")) {
      assertThatThrownBy(() -> insert(client, document("limited", 15 * MEGABYTE)))
          .isInstanceOf(TapTimeoutException.class);
    }
  }
}
