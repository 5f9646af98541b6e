// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.Document;

/** One node with documents that are read and written by their keys. */
final class DocumentRows {
  private static final int RANGE = 50;
  private static final Query COUNT = Query.count("{rank: {$lt: 100}}");

  private DocumentRows() {}

  static Group small(Settings settings) {
    Group group = new Group("1 KB", 1, settings);
    Table table = Documents.table(settings.scaled(100_000));
    Query read = Query.one(table::any);
    Operation update = Documents.update(table);
    List<Operation> both = List.of(read::run, update);
    group.pointRead("point read", table, 16, read);
    group.pointRead("point read", table, 1, read);
    group.query(
        "50 by a range of _id", table, 16, range("_id", random -> random.nextInt(table.size())));
    group.write(
        "half reads, half journaled updates",
        table,
        16,
        (collection, random) -> both.get(random.nextInt(both.size())).run(collection, random));
    group.write("journaled update", table, 1, update);
    group.write(
        "create a collection with an index, drop it",
        Table.empty("passing"),
        1,
        (collection, random) -> {
          collection.createIndex(new Document("key", 1));
          collection.drop();
        });
    return group;
  }

  /** Each document has a counter and 2,000 texts. */
  static Group large(Settings settings) {
    Group group = new Group("200 KB", 1, settings);
    Table table =
        Table.of(
            "large",
            settings.scaled(500),
            (writer, id, random) ->
                writer
                    .put("count", 0)
                    .putTexts(
                        "texts",
                        Stream.generate(() -> Documents.text(random)).limit(2000).toList()));
    group
        .write(
            "$inc",
            table,
            4,
            (collection, random) ->
                collection.updateOne(table.any(random), Updates.inc("count", 1)))
        .withGoal(1.5);
    return group;
  }

  /** More data than the servers' caches hold. */
  static Group big(Settings settings) {
    Group group = new Group("big", 1, settings);
    Table table = Documents.table(settings.scaled(4_000_000), "{key: 1}");
    Query byKey =
        Query.one(random -> Filters.eq("key", Documents.key(random.nextInt(table.size()))));
    group.load("load with a random key", table).paced(settings.once());
    Row read = group.pointRead("point read", table, 16, Query.one(table::any)).withGoal(1.5);
    group.pointRead("read by the random key", table, 16, byKey).withGoal(1.5);
    group.query(
        "50 by a range of the random key", table, 4, range("key", RandomGenerator::nextLong));
    group.scan("count with a filter", table, COUNT).withGoal(1.5);
    amongOthers(group, table, byKey);
    Row update = group.write("journaled update", table, 16, Documents.update(table));
    group.build("build an index", new Index(table, "rank", "{rank: 1}")).withGoal(2);
    group.memoryUnder(read);
    group
        .task("kill -9 and restart, until a write", FailureRows.restart(update.measure()))
        .needing(table, Documents.INSERTS);
    return group;
  }

  /** The reads again, each as a {@link Mix}, on a node that also has the prices and the orders. */
  private static void amongOthers(Group group, Table table, Query byKey) {
    Settings settings = group.settings();
    Index prices = PriceRows.indexed(settings);
    Table orders = Shop.orders(settings, Shop.users(settings).size());
    Operation write = Documents.update(table);
    Mix counts = Mix.of(table, 1, COUNT, write);
    Stream.of(
            group.mixed("mixed, point read", Mix.of(table, 16, Query.one(table::any), write)),
            group.mixed("mixed, read by the random key", Mix.of(table, 16, byKey, write)),
            group.add("mixed, count with a filter", Row.Unit.SECONDS, settings.steady(), counts))
        .forEach(row -> row.needing(table, prices, orders).withGoal(1.5));
  }

  private static Query range(String field, Function<RandomGenerator, Number> start) {
    return Query.sorted(
        (collection, random) ->
            collection
                .find(Filters.gte(field, start.apply(random)))
                .sort(Sorts.ascending(field))
                .limit(RANGE));
  }
}
