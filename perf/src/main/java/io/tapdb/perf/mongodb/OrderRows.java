// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.geojson.Point;
import com.mongodb.client.model.geojson.Position;
import java.util.random.RandomGenerator;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/** One node with the 300,000 orders of a shop, in three indexes. */
final class OrderRows {
  private static final Bson NEWEST_FIRST = Sorts.descending("date");

  static final Query MATCHING = Query.count("{note: {$regex: 'ba[dg].*zu'}}");
  static final Query SOLD =
      Query.pipeline(
          "{$unwind: '$items'}",
          "{$group: {_id: '$items.number', sold: {$sum: '$items.quantity'}}}");

  private static final Query BY_CITY =
      Query.pipeline(
          "{$match: {status: 'paid'}}",
          "{$lookup: {from: 'users', localField: 'user', foreignField: '_id', as: 'buyer'}}",
          "{$unwind: '$buyer'}",
          "{$group: {_id: '$buyer.city', orders: {$sum: 1}}}");

  private OrderRows() {}

  static Group group(Settings settings) {
    Group group = new Group("orders", 1, settings);
    Table users = Shop.users(settings);
    Table table = Shop.orders(settings, users.size());
    Index dates = new Index(table, "dates", "{date: 1}", true);
    Index words = new Index(table, "words", "{note: 'text'}");
    Index places = new Index(table, "places", "{place: '2dsphere'}");
    group.load("load into three indexes", table).withGoal(1.5);
    group.build("build a unique index", dates).withGoal(1.5);
    group.build("build a text index", words);
    group.build("build a 2dsphere index", places);
    Row newest = group.query("a user's newest 10", table, 16, newest(users.size())).withGoal(1.5);
    group.query("$in of 100 ids", table, 4, byIds(table.size())).withGoal(1.5);
    group
        .query("count of a fifth by an index", table, 1, Query.count("{status: 'paid'}"))
        .withGoal(1.5);
    group.query("page at skip 10,000", table, 1, page(settings.scaled(10_000))).withGoal(1.5);
    group.query("text search, best 10", words, 1, Query.sorted(OrderRows::best));
    group.query("nearest 20", places, 1, Query.sorted(OrderRows::nearest));
    group.scan("regular expression", table, MATCHING).withGoal(2);
    group.scan("$unwind and $group", table, SOLD).withGoal(2);
    group.scan("$lookup of a fifth, grouped", table, BY_CITY, users);
    group.memoryUnder(newest).needing(dates, words, places);
    return group;
  }

  static Query newest(int users) {
    return Query.sorted(
        (orders, random) ->
            orders.find(Filters.eq("user", random.nextInt(users))).sort(NEWEST_FIRST).limit(10));
  }

  static Query byIds(int size) {
    return (orders, random) ->
        orders.find(Filters.in("_id", random.ints(100, 0, size).boxed().toList()));
  }

  private static Query page(int skip) {
    return Query.sorted(
        (orders, random) ->
            orders.find(Filters.eq("status", "paid")).sort(NEWEST_FIRST).skip(skip).limit(20));
  }

  private static Iterable<RawBsonDocument> best(
      MongoCollection<RawBsonDocument> orders, RandomGenerator random) {
    return orders
        .find(Filters.text(Shop.word(random)))
        .sort(Sorts.orderBy(Sorts.metaTextScore("score"), Sorts.ascending("_id")))
        .limit(10);
  }

  private static Iterable<RawBsonDocument> nearest(
      MongoCollection<RawBsonDocument> orders, RandomGenerator random) {
    Point here =
        new Point(new Position(random.nextDouble(Shop.DEGREES), random.nextDouble(Shop.DEGREES)));
    return orders.find(Filters.near("place", here, null, null)).limit(20);
  }
}
