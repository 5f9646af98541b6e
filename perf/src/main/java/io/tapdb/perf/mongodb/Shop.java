// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Users and their orders. An order has a user, one of five statuses, a date of its own, one to five
 * items, a note of twenty out of 6,400 words, and a point.
 */
final class Shop {
  /** Points lie between 0 and so many degrees of longitude and of latitude. */
  static final double DEGREES = 10;

  private static final List<String> STATUSES =
      List.of("new", "paid", "packed", "shipped", "returned");
  private static final long FIRST_DATE = Instant.parse("2023-01-01T00:00:00Z").toEpochMilli();
  private static final int MILLIS_BETWEEN = 60_000;
  private static final int ARTICLES = 1000;
  private static final int CITIES = 100;
  private static final String CONSONANTS = "bdfghjklmnprstvz";
  private static final String VOWELS = "aeiou";

  private Shop() {}

  static Table users(Settings settings) {
    return Table.of(
        "users",
        settings.scaled(10_000),
        (writer, id, random) ->
            writer.put("name", word(random)).put("city", random.nextInt(CITIES)));
  }

  static Table orders(Settings settings, int users) {
    return orders(settings.scaled(300_000), users);
  }

  static Table orders(int size, int users) {
    return Table.of(
        "orders",
        size,
        (writer, id, random) -> order(writer.put("user", random.nextInt(users)), id, random),
        "{user: 1, date: -1}",
        "{status: 1, date: -1}",
        "{'items.number': 1}");
  }

  private static void order(DocWriter writer, long id, RandomGenerator random) {
    writer.put("status", STATUSES.get(random.nextInt(STATUSES.size())));
    writer.putDate("date", FIRST_DATE + id * MILLIS_BETWEEN + random.nextInt(MILLIS_BETWEEN));
    writer.openArray("items");
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      writer
          .addOpen()
          .put("number", random.nextInt(ARTICLES))
          .put("quantity", random.nextInt(1, 10))
          .put("cents", random.nextInt(100, 10_000))
          .close();
    }
    writer.close();
    writer.put(
        "note", Stream.generate(() -> word(random)).limit(20).collect(Collectors.joining(" ")));
    writer.open("place").put("type", "Point").openArray("coordinates");
    writer.add(Value.of(random.nextDouble(DEGREES))).add(Value.of(random.nextDouble(DEGREES)));
    writer.close().close();
  }

  /** Ends in a letter that no stemmer removes. */
  static String word(RandomGenerator random) {
    return syllable(random) + syllable(random) + "k";
  }

  private static String syllable(RandomGenerator random) {
    return ""
        + CONSONANTS.charAt(random.nextInt(CONSONANTS.length()))
        + VOWELS.charAt(random.nextInt(VOWELS.length()));
  }
}
