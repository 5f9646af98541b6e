// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import io.tapdb.perf.series.Prices;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.BsonValue;
import org.bson.conversions.Bson;

/** One node with a day's prices of 5,000 securities: 1.21 million small documents. */
final class PriceRows {
  /** The prices have few values, so the fields after the first decide the order of many. */
  private static final String BY_AMOUNT = "{$sort: {Amount: -1, SecurityID: 1, DateTime: 1}}";

  static final Query COUNT = Query.count("{Volume: {$gt: 150}, LastPx: {$lt: 10.5}}");
  static final Query DISTINCT = (prices, random) -> prices.distinct(Prices.META, BsonValue.class);

  private PriceRows() {}

  /** The index on security and time, with its table. */
  static Index indexed(Settings settings) {
    int securities = settings.scaled(5000);
    Prices prices = new Prices(securities, 1, Prices.WHOLE_DAY);
    Table table =
        new Table(
            "prices",
            securities * Prices.WHOLE_DAY,
            () -> prices.share(0, 1, Prices.Order.SECURITY),
            List.of());
    return new Index(table, "security", "{SecurityID: 1, DateTime: 1}");
  }

  static Group group(Settings settings) {
    Group group = new Group("prices", 1, settings);
    Index index = indexed(settings);
    Table table = index.table();
    int securities = table.size() / Prices.WHOLE_DAY;
    group.load("load", table).withGoal(1.5);
    group.build("build an index", index).withGoal(2);
    group.query("242 documents by an index", index, 1, ofSecurity(table)).withGoal(1.5);
    group.scan("count with a filter", table, COUNT).withGoal(2);
    group
        .scan("top 100 by a sort", table, Query.sorted(Query.pipeline(BY_AMOUNT, "{$limit: 100}")))
        .withGoal(2);
    group.scan("read all", table, (prices, random) -> prices.find());
    group.scan("sort all without an index", table, Query.sorted(Query.pipeline(BY_AMOUNT)));
    group.scan("moving average of a tenth", index, movingAverage(Math.ceilDiv(securities, 10)));
    group.scan("distinct by an index", index, DISTINCT).withGoal(1.5);
    return group;
  }

  /** A filter for the prices of one security. */
  static Bson anySecurity(Table table, RandomGenerator random) {
    return Filters.eq(Prices.META, Prices.name(random.nextInt(table.size() / Prices.WHOLE_DAY)));
  }

  static Query ofSecurity(Table table) {
    return (prices, random) -> prices.find(anySecurity(table, random));
  }

  private static Query movingAverage(int securities) {
    return Query.pipeline(
        "{$match: {SecurityID: {$lt: '" + Prices.name(securities) + "'}}}",
        """
        {$setWindowFields: {partitionBy: '$SecurityID', sortBy: {DateTime: 1},
                            output: {average: {$avg: '$LastPx', window: {documents: [-4, 0]}}}}}""",
        "{$group: {_id: '$SecurityID', high: {$max: '$average'}}}");
  }
}
