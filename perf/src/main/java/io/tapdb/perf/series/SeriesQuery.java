// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.series;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoIterable;
import com.mongodb.client.model.Filters;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.bson.BsonArray;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;

/** The queries, in the forms that MongoDB's manual recommends for time series. */
enum SeriesQuery {
  ONE("one series over a day"),
  HOURLY(
      "hourly averages of all series",
      """
      {$group: {_id: {security: "$SecurityID", hour: {$dateTrunc: {date: "$DateTime", unit: "hour"}}},
                average: {$avg: "$LastPx"}}}"""),
  LAST(
      "the last point of each series",
      "{$sort: {SecurityID: 1, DateTime: -1}}",
      "{$group: {_id: '$SecurityID', time: {$first: '$DateTime'}, price: {$first: '$LastPx'}}}");

  private static final int BATCH = 10_000;

  private final String text;
  private final String pipeline;

  SeriesQuery(String text, String... stages) {
    this.text = text;
    this.pipeline = Arrays.toString(stages);
  }

  String text() {
    return text;
  }

  MongoIterable<RawBsonDocument> on(
      MongoCollection<RawBsonDocument> collection, Prices prices, RandomGenerator random) {
    if (this != ONE) {
      return collection
          .aggregate(BsonArray.parse(pipeline).stream().map(BsonValue::asDocument).toList())
          .batchSize(BATCH);
    }
    int day = random.nextInt(prices.days());
    return collection
        .find(
            Filters.and(
                Filters.eq(Prices.META, Prices.name(random.nextInt(prices.securities()))),
                Filters.gte(Prices.TIME, Prices.midnight(day)),
                Filters.lt(Prices.TIME, Prices.midnight(day + 1))))
        .batchSize(BATCH);
  }
}
