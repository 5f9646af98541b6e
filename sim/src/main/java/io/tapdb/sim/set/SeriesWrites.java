// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.sim.member.SimMember;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A client that makes each write to a time series collection and to its ordinary twin, in one
 * transaction. Times are in no order, types change, and commits may be rolled back.
 */
final class SeriesWrites {
  static final Namespace SERIES = new Namespace("test", "series");
  static final Namespace TWIN = new Namespace("test", "twin");

  private static final int METAS = 4;
  private static final int TIMES = 1000;
  private static final int MAX_BATCH = 16;
  private static final long LONGEST_THOUGHT_MILLIS = 300;

  private final SimSet set;
  private final RandomGenerator random;
  private final Doc session;
  private SimMember target;
  private boolean created;
  private boolean resting;
  private long transactions;
  private int ids;

  SeriesWrites(SimSet set) {
    this.set = set;
    this.random = World.random(set.random.nextLong());
    this.session =
        new DocWriter()
            .put("id", CollectionEntry.valueOf(new UUID(random.nextLong(), random.nextLong())))
            .build();
    this.target = set.hosts.getFirst();
  }

  void begin() {
    set.timeline.afterMillis(
        random.nextLong(1, LONGEST_THOUGHT_MILLIS), set.operator.run(), this::act);
  }

  void rest() {
    resting = true;
  }

  private void act() {
    if (resting) {
      return;
    }
    if (!created) {
      send(
          "test",
          new DocWriter()
              .copyAll(
                  Json.parse("{create: 'series', timeseries: {timeField: 't', metaField: 'm'}}"))
              .put("writeConcern", set.plan.safest()),
          () -> {
            created = true;
            begin();
          });
      return;
    }
    transactions++;
    String write = write();
    Runnable commit =
        () -> send("admin", statement("{commitTransaction: 1, writeConcern: {w: 1}}"), this::begin);
    send(
        "test",
        statement(write).put("startTransaction", true),
        () ->
            send("test", statement(write.replace(SERIES.collection(), TWIN.collection())), commit));
  }

  private DocWriter statement(String json) {
    return new DocWriter()
        .copyAll(Json.parse(json))
        .put("lsid", session)
        .put("txnNumber", transactions)
        .put("autocommit", false);
  }

  private void send(String database, DocWriter command, Runnable then) {
    set.operator.send(
        target,
        database,
        command.build(),
        reply -> {
          if (Operator.isOk(reply)
              && !reply.has("writeErrors")
              && !reply.has("writeConcernError")) {
            then.run();
          } else {
            target = set.primary() == null ? target : set.primary();
            begin();
          }
        });
  }

  private String write() {
    int from = random.nextInt(TIMES);
    String filter =
        random.nextBoolean()
            ? "{m: "
                + random.nextInt(METAS)
                + ", t: {$gte: "
                + date(from)
                + ", $lt: "
                + date(from + 50)
                + "}}"
            : "{v: " + value() + "}";
    String change =
        List.of("v: " + value(), "m: " + random.nextInt(METAS), "t: " + date(from + 25))
            .get(random.nextInt(3));
    return switch (random.nextInt(6)) {
      case 0 -> "{delete: 'series', deletes: [{q: " + filter + ", limit: 0}]}";
      case 1 ->
          "{update: 'series', updates: [{q: "
              + filter
              + ", u: {$set: {"
              + change
              + "}, $inc: {n: 1}}, multi: true}]}";
      default ->
          "{insert: 'series', documents: "
              + Stream.generate(this::measurement).limit(1L + random.nextInt(MAX_BATCH)).toList()
              + "}";
    };
  }

  private String measurement() {
    return "{_id: "
        + ++ids
        + ", m: "
        + random.nextInt(METAS)
        + ", t: "
        + date(random.nextInt(TIMES))
        + ", v: "
        + value()
        + "}";
  }

  private String value() {
    int number = random.nextInt(20);
    return List.of(Integer.toString(number), number + ".25", "'" + number + "'", "[" + number + "]")
        .get(random.nextInt(4));
  }

  private static String date(int second) {
    return "{$date: {$numberLong: '" + second * 1000 + "'}}";
  }
}
