// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import com.mongodb.client.MongoCollection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;

/**
 * Documents of one kind, which are the same in every run.
 *
 * @param maker makes the fields besides the {@code _id}
 */
public record Payload(int count, Function<SplittableRandom, Document> maker) {
  private static final int BATCH_BYTES = 4 << 20;
  private static final List<String> WORDS =
      List.of(
          "red green blue small large steel wooden chair table lamp shelf bolt cable paper box glass"
              .split(" "));
  private static final List<String> LEVELS = List.of("INFO", "INFO", "INFO", "DEBUG", "WARN");
  private static final List<String> METHODS = List.of("GET", "GET", "POST", "PUT");

  /** Random bytes, which no compressor shrinks. */
  public static Payload noise(int count, int bytesEach) {
    return new Payload(
        count,
        random -> {
          byte[] body = new byte[bytesEach];
          random.nextBytes(body);
          return new Document("body", body);
        });
  }

  /** Orders of seven items, about 800 bytes each. */
  public static Payload orders(int count) {
    return new Payload(
        count,
        random ->
            new Document("email", pick(random, WORDS) + random.nextInt(99_999) + "@example.com")
                .append("status", random.nextBoolean() ? "new" : "paid")
                .append("items", Stream.generate(() -> item(random)).limit(7).toList()));
  }

  private static Document item(SplittableRandom random) {
    return new Document("sku", "SKU-" + random.nextInt(99_999))
        .append("description", joined(" ", 6, () -> pick(random, WORDS)))
        .append("quantity", random.nextInt(9))
        .append("price", random.nextInt(9999) / 100.0);
  }

  /** Forty lines of a web server's log in each document, about 5 KB. */
  public static Payload logText(int count) {
    return new Payload(
        count, random -> new Document("text", joined("\n", 40, () -> logLine(random))));
  }

  private static String logLine(SplittableRandom random) {
    return String.format(
        Locale.ROOT,
        "2026-03-01T12:%02d:%02d.%03dZ %s [http-worker-%d] shop.RequestLog: %s /api/v2/%s/%d"
            + " completed with status %d in %d ms",
        random.nextInt(60),
        random.nextInt(60),
        random.nextInt(1000),
        pick(random, LEVELS),
        random.nextInt(16),
        pick(random, METHODS),
        pick(random, WORDS),
        random.nextInt(99_999),
        random.nextInt(20) == 0 ? 404 : 200,
        random.nextInt(300));
  }

  private static String joined(String separator, int count, Supplier<String> part) {
    return Stream.generate(part).limit(count).collect(Collectors.joining(separator));
  }

  private static String pick(SplittableRandom random, List<String> words) {
    return words.get(random.nextInt(words.size()));
  }

  /** Inserts all in bulk, and returns their bytes as BSON. */
  public long insertInto(MongoCollection<Document> collection) {
    SplittableRandom random = new SplittableRandom(1);
    DocumentCodec codec = new DocumentCodec();
    List<RawBsonDocument> batch = new ArrayList<>();
    long bytes = 0;
    long inserted = 0;
    for (int id = 1; id <= count; id++) {
      Document document = new Document("_id", id);
      document.putAll(maker.apply(random));
      batch.add(new RawBsonDocument(document, codec));
      bytes += batch.getLast().getByteBuffer().remaining();
      if (id == count || bytes - inserted >= BATCH_BYTES) {
        collection.withDocumentClass(RawBsonDocument.class).insertMany(batch);
        batch.clear();
        inserted = bytes;
      }
    }
    return bytes;
  }
}
