// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.series;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.bson.RawBsonDocument;
import org.bson.types.ObjectId;

/**
 * Prices of securities by the minute, in two sessions a day. Each price is drawn from a hundred
 * random ones between 10 and 11, and each volume from a hundred between 100 and 200. They depend
 * only on security and time, so every order of arrival gives the same data.
 *
 * @param minutes of each day
 */
public record Prices(int securities, int days, int minutes) {
  public static final String META = "SecurityID";
  static final String TIME = "DateTime";
  public static final int WHOLE_DAY = 242;

  private static final Instant FIRST_DAY = Instant.parse("2023-01-08T00:00:00Z");
  private static final int SESSION = WHOLE_DAY / 2;
  private static final int MORNING = 9 * 60 + 30;
  private static final int AFTERNOON = 13 * 60;
  private static final int CHOICES = 100;
  private static final int[] CENTS = new SplittableRandom(1).ints(CHOICES, 1000, 1101).toArray();
  private static final int[] VOLUMES = new SplittableRandom(2).ints(CHOICES, 100, 200).toArray();
  private static final List<String> OTHER_PRICES =
      List.of("PreClosePx", "OpenPx", "HighPx", "LowPx");

  /** How the prices of a day arrive. */
  public enum Order {
    /** Minute by minute across all securities, as from an exchange. */
    MINUTE,
    /** Security by security, as from a file. */
    SECURITY
  }

  long size() {
    return (long) securities * days * minutes;
  }

  public static String name(int security) {
    String digits = Integer.toString(security);
    return "0".repeat(Math.max(0, 6 - digits.length())) + digits;
  }

  static Instant midnight(int day) {
    return FIRST_DAY.plus(Duration.ofDays(day));
  }

  /** The prices of one client's share of the securities. */
  public Iterator<RawBsonDocument> share(int client, int clients, Order order) {
    int first = securities * client / clients;
    int count = securities * (client + 1) / clients - first;
    return IntStream.range(0, count * minutes * days)
        .mapToObj(
            number -> {
              int day = number / (count * minutes);
              int inDay = number % (count * minutes);
              return order == Order.MINUTE
                  ? price(first + inDay % count, day, inDay / count)
                  : price(first + inDay / minutes, day, inDay % minutes);
            })
        .iterator();
  }

  /** Encoded directly, so that the client takes little of the servers' processors. */
  private RawBsonDocument price(int security, int day, int minute) {
    SplittableRandom random =
        new SplittableRandom(((long) security * days + day) * minutes + minute);
    int ofDay = minute < SESSION ? MORNING + minute : AFTERNOON + minute - SESSION;
    DocWriter writer =
        new DocWriter()
            .put("_id", new ObjectId())
            .put(META, name(security))
            .putDate(TIME, midnight(day).toEpochMilli() + ofDay * 60_000L);
    OTHER_PRICES.forEach(field -> writer.put(field, CENTS[random.nextInt(CHOICES)] / 100.0));
    int last = CENTS[random.nextInt(CHOICES)];
    int volume = VOLUMES[random.nextInt(CHOICES)];
    Doc price =
        writer
            .put("LastPx", last / 100.0)
            .put("Volume", volume)
            .put("Amount", last * volume / 100.0)
            .build();
    return new RawBsonDocument(price.bytes(), price.offset(), price.length());
  }
}
