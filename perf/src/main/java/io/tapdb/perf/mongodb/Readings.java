// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.perf.product.Batches;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.RawBsonDocument;

/**
 * A time series collection with a reading of each host every ten seconds. One in 10,000 has a load
 * above {@link #HIGH}.
 */
record Readings(int hosts) implements Data {
  static final int HIGH = 95;

  private static final int OF_A_HOST = 1000;
  private static final int SENT_TOGETHER = 100;
  private static final long FIRST_DATE = Instant.parse("2023-01-01T00:00:00Z").toEpochMilli();

  @Override
  public String collection() {
    return "readings";
  }

  @Override
  public void create(Side side) {
    side.database()
        .runCommand(
            new Document("create", collection())
                .append(
                    "timeseries", new Document("timeField", "time").append("metaField", "host")));
    Batches.insert(
        side.collection(this),
        IntStream.range(0, hosts * OF_A_HOST).mapToObj(this::reading).iterator(),
        1000);
  }

  private RawBsonDocument reading(int number) {
    RandomGenerator random = new SplittableRandom(number);
    int message = number / SENT_TOGETHER;
    int tick = message / hosts * SENT_TOGETHER + number % SENT_TOGETHER;
    return Table.raw(
        new DocWriter()
            .putDate("time", FIRST_DATE + tick * 10_000L)
            .put("host", "host" + message % hosts)
            .put("load", number % 10_007 == 0 ? HIGH + 1 : random.nextInt(HIGH * 100) / 100.0)
            .put("memory", random.nextInt(64_000))
            .put("requests", random.nextInt(1000)));
  }

  @Override
  public void drop(Side side) {
    side.collection(this).drop();
  }
}
