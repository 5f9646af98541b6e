// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.perf.series.Prices;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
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
    return indexed("prices", settings);
  }

  private static Index indexed(String collection, Settings settings) {
    int securities = settings.scaled(5000);
    Prices prices = new Prices(securities, 1, Prices.WHOLE_DAY);
    Table table =
        new Table(
            collection,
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

  /** One node with the prices of two days and then of four, each day in a collection. */
  static Group growing(Settings settings) {
    Group group = new Group("days", 1, settings);
    List<Index> all =
        IntStream.range(0, 4).mapToObj(day -> indexed("day" + day, settings)).toList();
    for (int count : new int[] {2, 4}) {
      List<Index> days = all.subList(0, count);
      Data[] needed = days.toArray(Data[]::new);
      Mix byIndex = mix(days, PriceRows::ofSecurity);
      group
          .mixed(count + " days, 242 documents by an index", byIndex)
          .needing(needed)
          .withGoal(1.5);
      Measure counts = mix(days, table -> COUNT).inRounds();
      group
          .add(count + " days, count in all", Row.Unit.SECONDS, settings.steady(), counts)
          .needing(needed)
          .withGoal(1.5);
    }
    return group;
  }

  private static Mix mix(List<Index> days, Function<Table, Query> read) {
    return new Mix(
        1,
        days.stream()
            .map(Index::table)
            .map(table -> new Mix.Part(table, read.apply(table), counting(table)))
            .toList());
  }

  /** Changes a price of any security. */
  static Operation counting(Table table) {
    return (prices, random) -> prices.updateOne(anySecurity(table, random), Updates.inc("seen", 1));
  }

  /** A filter for the prices of one security. */
  private static Bson anySecurity(Table table, RandomGenerator random) {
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
