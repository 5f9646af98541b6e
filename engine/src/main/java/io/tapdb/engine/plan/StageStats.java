// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;

/** The statistics of one stage of a plan, for {@code explain} and the log of slow operations. */
public final class StageStats {
  public long works;
  public long advanced;
  public long keysExamined;
  public long docsExamined;
  public long seeks;
  public long duplicatesDropped;
  public boolean atEnd;
  long millis;

  public void write(DocWriter into, String stage) {
    into.putCount("nReturned", advanced)
        .putCount("executionTimeMillisEstimate", millis)
        .putCount("works", works)
        .putCount("advanced", advanced)
        .putCount("needTime", Math.max(0, works - advanced - (atEnd ? 1 : 0)))
        .put("isEOF", atEnd ? 1 : 0);
    switch (stage) {
      case "IXSCAN", "DISTINCT_SCAN" ->
          into.putCount("keysExamined", keysExamined)
              .putCount("seeks", seeks)
              .putCount("dupsDropped", duplicatesDropped);
      case "SERIES_SCAN" ->
          into.putCount("keysExamined", keysExamined)
              .putCount("seeks", seeks)
              .putCount("docsExamined", docsExamined);
      case "COUNT_SCAN" -> into.putCount("keysExamined", keysExamined);
      case "FETCH", "COLLSCAN", "TEXT_OR" -> into.putCount("docsExamined", docsExamined);
      case "IDHACK", "GEO_NEAR_2D", "GEO_NEAR_2DSPHERE" ->
          into.putCount("keysExamined", keysExamined).putCount("docsExamined", docsExamined);
      case "OR", "SORT_MERGE" -> into.putCount("dupsDropped", duplicatesDropped);
      default -> {}
    }
  }
}
