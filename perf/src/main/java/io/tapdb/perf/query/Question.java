// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import java.util.Locale;
import java.util.OptionalDouble;

/**
 * A query as a pipeline and in SQL. The collection and table {@code prices} have an index on {@code
 * SecurityID}, and {@code securities} has a document for each security. Both forms must give the
 * same sum of one number in their results.
 */
enum Question {
  INDEXED(
      "242 documents by an index",
      "prices",
      "{$match: {SecurityID: '%1$06d'}}",
      "select doc->'Volume', doc from prices where doc->>'SecurityID' = '%1$06d'"),
  COUNT(
      "count with a filter",
      "prices",
      "{$match: {Volume: {$gt: 150}, LastPx: {$lt: 60}}}, {$count: 'n'}",
      "select count(*) from prices where doc->'Volume' > '150' and doc->'LastPx' < '60'"),
  TOP(
      "top 100 by a sort",
      "prices",
      "{$sort: {Amount: -1, Volume: 1}}, {$limit: 100}",
      "select doc->'Volume', doc from prices order by doc->'Amount' desc, doc->'Volume' limit 100"),
  GROUP(
      "group by security",
      "prices",
      "{$group: {_id: '$SecurityID', n: {$sum: '$Volume'}, high: {$max: '$HighPx'}}}",
      "select sum((doc->'Volume')::int), doc->>'SecurityID', max((doc->'HighPx')::float8)"
          + " from prices group by 2"),
  JOIN(
      "join of a sector with its prices by an index",
      "securities",
      "{$match: {sector: %2$d}},"
          + " {$lookup: {from: 'prices', localField: 'id', foreignField: 'SecurityID', as: 'p'}},"
          + " {$project: {id: 1, n: {$sum: '$p.Volume'}}}",
      "select sum((p.doc->'Volume')::int), s.doc->>'id' from securities s join prices p"
          + " on p.doc->>'SecurityID' = s.doc->>'id' where s.doc->'sector' = '%2$d' group by 2");

  /** Number of sectors, each of which has every so many securities. */
  static final int SECTORS = 100;

  private final String text;
  private final String collection;
  private final String stages;
  private final String sql;

  Question(String text, String collection, String stages, String sql) {
    this.text = text;
    this.collection = collection;
    this.stages = stages;
    this.sql = sql;
  }

  String text() {
    return text;
  }

  String collection() {
    return collection;
  }

  /** The speed that is wanted, as a multiple of PostgreSQL's. */
  OptionalDouble goal() {
    return switch (this) {
      case INDEXED -> OptionalDouble.of(1);
      case COUNT, TOP, GROUP -> OptionalDouble.of(1.2);
      case JOIN -> OptionalDouble.empty();
    };
  }

  /** The field of the results that the first column of the SQL statement stands for. */
  String number() {
    return this == INDEXED || this == TOP ? "Volume" : "n";
  }

  /** The pipeline as a JSON array, if necessary about this security or its sector. */
  String pipeline(int security) {
    return "[" + about(stages, security) + "]";
  }

  /** The same in SQL. */
  String sql(int security) {
    return about(sql, security);
  }

  private static String about(String query, int security) {
    return String.format(Locale.ROOT, query, security, security % SECTORS);
  }
}
