// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** What dashboards read: wide page views, and orders with nested fields. Neither has an index. */
final class ReportData {
  /** The names of the fields that no report reads begin so. */
  static final String UNREAD = "extra";

  private static final long FIRST_DATE = Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();
  private static final List<String> BROWSERS =
      List.of("Chrome", "Safari", "Firefox", "Edge", "Opera");
  private static final List<String> STATUSES =
      List.of("new", "paid", "packed", "shipped", "returned");
  private static final int UNREAD_IN_A_ROW = 23;

  private ReportData() {}

  /** Of 105 fields and about 2 KB. */
  static Table views(Settings settings) {
    return Table.of("views", settings.scaled(500_000), ReportData::view);
  }

  static Table orders(Settings settings) {
    return Table.of("orders", settings.scaled(300_000), ReportData::order);
  }

  private static void view(DocWriter writer, int id, RandomGenerator random) {
    writer.putDate("time", FIRST_DATE + id * 5000L + random.nextInt(60_000));
    writer.put("visitor", Documents.key(random.nextInt(100_000)));
    unread(writer, 0, random);
    writer.put("region", skewed(300, random)).put("country", "country " + skewed(60, random));
    writer
        .put("browser", BROWSERS.get(skewed(BROWSERS.size(), random)))
        .put("mobile", random.nextInt(3) == 0);
    unread(writer, 1, random);
    int page = skewed(50_000, random);
    writer.put(
        "url",
        "https://shop.example/" + Shop.word(new SplittableRandom(page % 200)) + "/article-" + page);
    writer.put("phrase", random.nextInt(7) == 0 ? Shop.word(random) : "");
    unread(writer, 2, random);
    writer.put("width", 320 + 80 * random.nextInt(20)).put("millis", 20 + skewed(5000, random));
    writer.put("revenue", random.nextInt(20) == 0 ? random.nextInt(20_000) / 100.0 : 0.0);
    unread(writer, 3, random);
    writer.put("visit", Documents.key(id - (id % 50 == 1 ? 1 : 0)));
  }

  private static void unread(DocWriter writer, int stretch, RandomGenerator random) {
    for (int field = stretch * UNREAD_IN_A_ROW; field < (stretch + 1) * UNREAD_IN_A_ROW; field++) {
      if (field % 3 == 0) {
        writer.put(UNREAD + field, "some text about " + random.nextInt(1000));
      } else {
        writer.put(UNREAD + field, random.nextInt(100));
      }
    }
  }

  /** Small numbers are the most frequent. */
  private static int skewed(int bound, RandomGenerator random) {
    return (int) (bound * Math.pow(random.nextDouble(), 3));
  }

  private static void order(DocWriter writer, int id, RandomGenerator random) {
    int customer = random.nextInt(40_000);
    writer.putDate("time", FIRST_DATE + id * 100_000L + random.nextInt(100_000));
    writer.put("status", STATUSES.get(random.nextInt(STATUSES.size())));
    writer
        .open("customer")
        .put("id", customer)
        .put("name", Shop.word(new SplittableRandom(customer)));
    writer
        .open("address")
        .put("country", "country " + customer % 30)
        .put("city", "city " + customer % 900)
        .close()
        .close();
    long cents = 0;
    writer.openArray("items");
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      int article = skewed(5000, random);
      int quantity = random.nextInt(1, 5);
      cents += quantity * (199L + article);
      writer
          .addOpen()
          .put("sku", "sku-" + article)
          .put("quantity", quantity)
          .put("price", (199 + article) / 100.0)
          .close();
    }
    writer.close().open("payment").put("method", random.nextBoolean() ? "card" : "invoice");
    // as JavaScript writes numbers: an int32 where they are whole
    writer
        .put("total", cents % 100 == 0 ? Value.of((int) cents / 100) : Value.of(cents / 100.0))
        .close();
    writer.put(
        "discount", random.nextInt(5) == 0 ? Value.of(random.nextInt(1, 30)) : Value.MISSING);
    writer.put("millis", random.nextInt(5000)).put(UNREAD, Documents.text(random));
  }
}
