// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import io.tapdb.perf.product.Answer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Rows that run on the same servers, in the order in which they are added. A query must come before
 * the rows that write to its collection, since the sides do not make the same writes.
 */
final class Group {
  /** Of a query with random parameters, so many answers are compared. */
  private static final int ANSWERS = 10;

  private final String name;
  private final int members;
  private final Settings settings;
  private final List<Row> rows = new ArrayList<>();
  private boolean runsJavaScript;
  private OptionalInt memory = OptionalInt.empty();
  private OptionalDouble meanP99Goal = OptionalDouble.empty();

  Group(String name, int members, Settings settings) {
    this.name = name;
    this.members = members;
    this.settings = settings;
  }

  String name() {
    return name;
  }

  int members() {
    return members;
  }

  Settings settings() {
    return settings;
  }

  /** Gives each server so many megabytes, whatever other groups get. */
  Group withMemory(int megabytes) {
    memory = OptionalInt.of(megabytes);
    return this;
  }

  /** Starts TapDB with JavaScript, which MongoDB has by default. */
  Group withJavaScript() {
    runsJavaScript = true;
    return this;
  }

  boolean runsJavaScript() {
    return runsJavaScript;
  }

  OptionalInt memory() {
    return memory;
  }

  /**
   * Wants at most this multiple of MongoDB's p99 in the geometric mean of the rows that judge it.
   */
  Group withMeanP99Goal(double multiple) {
    meanP99Goal = OptionalDouble.of(multiple);
    return this;
  }

  OptionalDouble meanP99Goal() {
    return meanP99Goal;
  }

  List<Row> rowsWithP99Goal() {
    return rows.stream().filter(Row::judgesP99).toList();
  }

  /** The rows whose name contains a match, and their baselines. */
  List<Row> rows(Pattern wanted) {
    Set<Row> chosen = new HashSet<>();
    for (Row row : rows) {
      if (wanted.matcher(row.name()).find()) {
        chosen.add(row);
        row.baseline().ifPresent(baseline -> chosen.add(baseline.row()));
      }
    }
    return rows.stream().filter(chosen::contains).toList();
  }

  Row add(String work, Row.Unit unit, Settings.Pace pace, Measure measure) {
    Row row = new Row(name + ": " + work, unit, pace, measure);
    rows.add(row);
    return row;
  }

  Row task(String work, Measure measure) {
    return add(work, Row.Unit.SECONDS, settings.tasks(), measure);
  }

  /** Must come before the builds on its collection, which it drops. */
  Row load(String work, Table table) {
    return task(work, (side, seconds) -> side.recreate(table));
  }

  Row build(String work, Index index) {
    return task(work, (side, seconds) -> side.recreate(index)).needing(index.table());
  }

  Row rate(String work, Data data, int threads, Measure measure) {
    return add(
            work + ", " + Lines.threads(threads), Row.Unit.PER_SECOND, settings.steady(), measure)
        .needing(data);
  }

  Row mixed(String work, Mix mix) {
    return rate(work, mix.parts().getFirst().data(), mix.threads(), mix);
  }

  Row write(String work, Data data, int threads, Operation operation) {
    return rate(work, data, threads, Measure.repeating(data, threads, operation)).withP99Goal();
  }

  Row query(String work, Data data, int threads, Query query) {
    return rate(work, data, threads, Measure.repeating(data, threads, query::run))
        .answering(side -> answers(side, data, query, ANSWERS));
  }

  Row pointRead(String work, Data data, int threads, Query query) {
    return query(work, data, threads, query).withP99Goal();
  }

  /** A long query of one client. Adds a row for its first run, and returns that for later ones. */
  Row scan(String work, Data data, Query query, Data... joined) {
    Measure measure = Measure.repeating(data, 1, query::run);
    add(work + ", first run", Row.Unit.SECONDS, settings.once(), measure)
        .needing(data)
        .needing(joined);
    return add(work, Row.Unit.SECONDS, settings.steady(), measure)
        .needing(data)
        .needing(joined)
        .answering(side -> answers(side, data, query, 1));
  }

  /** Resident memory at the end of turns at another row. */
  Row memoryUnder(Row load) {
    Measure measure =
        (side, seconds) -> {
          load.measure().turn(side, seconds);
          return Meter.memory(side);
        };
    return add("resident memory under load", Row.Unit.MEGABYTES, settings.steady(), measure)
        .needing(load.needs().toArray(Data[]::new));
  }

  private static List<Answer> answers(Side side, Data data, Query query, int count) {
    return IntStream.range(0, count)
        .mapToObj(seed -> query.answer(side.collection(data), new SplittableRandom(seed)))
        .toList();
  }
}
