// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import io.tapdb.document.bson.DocWriter;
import java.util.random.RandomGenerator;

/** One node that answers queries without an index, on collections that fit its cache. */
final class ScanRows {
  private static final double GOAL = 1.5;
  private static final int WIDE_FIELDS = 200;
  private static final Query THREE_FIELDS =
      (wide, random) ->
          wide.find(Filters.eq("field150", random.nextInt(20)))
              .projection(Projections.include("field10", "field101", "field198"));
  private static final Query LAST_READINGS =
      Query.pipeline(
          "{$sort: {host: 1, time: -1}}",
          "{$group: {_id: '$host', time: {$first: '$time'}, load: {$first: '$load'}}}");
  private static final Query HIGH_READINGS =
      (readings, random) ->
          readings.find(Filters.gt("load", Readings.HIGH)).projection(Projections.excludeId());

  private ScanRows() {}

  static Group group(Settings settings) {
    Group group = new Group("scans", 1, settings);
    Table documents = Documents.table(settings.scaled(200_000));
    Table wide = Table.of("wide", settings.scaled(20_000), ScanRows::wide);
    Readings readings = new Readings(settings.scaled(500));
    group
        .query("count of cached documents", documents, 1, Query.count("{rank: {$lt: 100}}"))
        .withGoal(GOAL);
    group.query("wide documents, 3 of 200 fields", wide, 1, THREE_FIELDS).withGoal(GOAL);
    group.query("time series, the last of each host", readings, 1, LAST_READINGS).withGoal(GOAL);
    group.query("time series, a few above a threshold", readings, 1, HIGH_READINGS).withGoal(GOAL);
    return group;
  }

  private static void wide(DocWriter writer, int id, RandomGenerator random) {
    for (int field = 0; field < WIDE_FIELDS; field++) {
      String name = "field" + field;
      switch (field % 3) {
        case 0 -> writer.put(name, random.nextInt(20));
        case 1 -> writer.put(name, random.nextDouble());
        default -> writer.put(name, "text" + random.nextInt(2000));
      }
    }
  }
}
