// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One node whose data grow from an eighth of its memory to twice as much, read by id, by an index
 * and by scans. Three collections have documents of 1 KB, and the fourth has an eighth of the bytes
 * in documents of 250 bytes. Each has an index on a random key.
 */
final class CacheRows {
  private static final double GOAL = 1.5;
  private static final int LARGE_BYTES = 1040;
  private static final int SMALL_BYTES = 250;
  private static final int BY_INDEX = 20;
  private static final Query COUNT = Query.count("{rank: {$lt: 100}}");

  /** The data as a share of the memory. */
  private record Cell(String name, double share) {}

  private CacheRows() {}

  static Group growing(Settings settings) {
    return group(
        settings,
        2048,
        List.of(
            new Cell("1/8", 0.125), new Cell("1/4", 0.25), new Cell("1/2", 0.5), new Cell("2", 2)));
  }

  static Group large(Settings settings) {
    return group(settings, 8192, List.of(new Cell("1/4", 0.25)));
  }

  private static Group group(Settings settings, int megabytes, List<Cell> cells) {
    Group group = new Group(megabytes + " MB", 1, settings).withMemory(megabytes);
    List<Table> loaded = new ArrayList<>();
    List<Table> tables = List.of();
    List<Row> smaller = List.of();
    for (Cell cell : cells) {
      tables = grown(tables, settings.scaled((int) (megabytes * 1024 * cell.share())) * 1024L);
      loaded.addAll(tables);
      List<Row> rows = rows(group, "data of " + cell.name() + ", ", tables);
      for (int i = 0; i < rows.size(); i++) {
        Row row = rows.get(i).withGoal(GOAL).needing(loaded.toArray(Data[]::new));
        if (!smaller.isEmpty() && cell.share() < 1) {
          // the last row scans twice as much as in the cell before
          row.against(smaller.get(i), OptionalDouble.of(row == rows.getLast() ? 0.25 : 0.5));
        }
      }
      smaller = rows;
    }
    return group;
  }

  private static List<Row> rows(Group group, String cell, List<Table> tables) {
    Mix scans = mix(1, tables, table -> COUNT);
    return List.of(
        group.mixed(cell + "by id", mix(16, tables, table -> Query.one(table::any))),
        group.mixed(cell + BY_INDEX + " by an index", mix(4, tables, table -> CacheRows.byKey())),
        group
            .add(
                cell + "count in all",
                Row.Unit.SECONDS,
                group.settings().steady(),
                scans.inRounds())
            .answering(
                side ->
                    tables.stream()
                        .map(table -> COUNT.answer(side.collection(table), null))
                        .toList()));
  }

  private static Query byKey() {
    return (collection, random) ->
        collection
            .find(Filters.gte("key", random.nextLong()))
            .sort(Sorts.ascending("key"))
            .limit(BY_INDEX);
  }

  private static Mix mix(int threads, List<Table> tables, Function<Table, Query> read) {
    return new Mix(
        threads,
        tables.stream()
            .map(table -> new Mix.Part(table, read.apply(table), write(table)))
            .toList());
  }

  private static Operation write(Table table) {
    return (collection, random) ->
        collection.updateOne(table.any(random), Updates.set("f0", Documents.text(random)));
  }

  /** The documents that the collections lack to have so many bytes. */
  private static List<Table> grown(List<Table> before, long bytes) {
    return IntStream.range(0, 4)
        .mapToObj(
            number -> {
              boolean small = number == 3;
              long size = small ? bytes / 8 / SMALL_BYTES : bytes * 7 / 24 / LARGE_BYTES;
              return Table.between(
                  "part" + number,
                  before.isEmpty() ? 0 : before.get(number).size(),
                  (int) Math.max(1, size),
                  Documents.withTexts(small ? 2 : 10),
                  "{key: 1}");
            })
        .toList();
  }
}
