// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.query.SearchExample;
import io.tapdb.replica.shape.ShapeTotals;
import java.util.List;

/** Why a shape costs what it does, and what its owner can do about it. */
enum CostReason {
  LACKS_INDEX("lacksIndex", "It lacks an index."),
  SERVED("served", "An index serves it by now; its work is from before."),
  SMALL_GAIN(
      "smallGain",
      "An index would help it, but save too little of the collection's work to be worth its writes."),
  FREQUENT("frequent", "Each run examines little. Ask less often, or for more at once."),
  TIME_SERIES(
      "timeSeries",
      "It reads a time series, which gets no advice. Narrow the time or the meta field, or index"
          + " the field that it tests."),
  HINT("hint", "A hint decides its plan. Remove the hint, and ask again."),
  CASE_BLIND_PATTERN(
      "caseBlindPattern",
      "No index narrows a pattern with the option i. Compare with a collation instead."),
  OPEN_PATTERN(
      "openPattern", "No index narrows a pattern without ^. Use a text or search index for it."),
  NO_GAIN(
      "noGain",
      "No ordinary index that it lacks would cut its work to a quarter. Look at it with explain."),
  SKIP("skip", "It reads all rows that it skips. Continue after the last sort key instead."),
  NEEDED(
      "needed", "It needs much of what it examines. Ask for less, or keep its result with $merge.");

  /** A run that examines less costs about as much as handling its request. */
  private static final int LITTLE_WORK = 100;

  /** It skips deeply if it returns less than this part of what it examines. */
  private static final int RETURNED_PART = 8;

  /**
   * What the advisor has found for a shape.
   *
   * @param served whether the present indexes serve all of its costly searches
   * @param curable whether a further index would serve one of them
   */
  record Facts(boolean advised, boolean served, boolean curable, boolean ofTimeSeries) {}

  private final String code;
  private final String text;

  CostReason(String code, String text) {
    this.code = code;
    this.text = text;
  }

  /** The first reason that applies. */
  static CostReason of(ShapeCost cost, Facts facts) {
    if (facts.advised) {
      return LACKS_INDEX;
    }
    if (isLittle(cost.listed().totals()) && !cost.listed().totals().equals(cost.totals())) {
      // whatever made it costly lies before the window
      return FREQUENT;
    }
    if (!cost.searches().isEmpty()) {
      CostReason unserved = facts.ofTimeSeries ? TIME_SERIES : ofWaste(cost);
      return facts.served ? SERVED : facts.curable ? SMALL_GAIN : unserved;
    }
    if (isLittle(cost.totals())) {
      return FREQUENT;
    }
    if (cost.hinted()) {
      return HINT;
    }
    boolean skips =
        hasField(cost.shape(), "skip", "$skip")
            && !hasField(cost.shape(), "$group", "$count")
            && cost.totals().returned() < cost.work() / RETURNED_PART;
    return skips ? SKIP : facts.ofTimeSeries ? TIME_SERIES : NEEDED;
  }

  private static boolean isLittle(ShapeTotals totals) {
    return totals.work() < LITTLE_WORK * totals.count();
  }

  private static CostReason ofWaste(ShapeCost cost) {
    CostReason reason = NO_GAIN;
    for (CostlySearch search : cost.searches()) {
      for (Doc pattern : SearchExample.patterns(search)) {
        Value options = pattern.get("$options");
        if (options.isString() && options.string().contains("i")) {
          return CASE_BLIND_PATTERN;
        }
        String text = pattern.get("$regex").string();
        reason = text.startsWith("^") || text.startsWith("\\A") ? reason : OPEN_PATTERN;
      }
    }
    return reason;
  }

  /** Whether a shape has an option or a stage with one of these names. */
  private static boolean hasField(Doc shape, String one, String other) {
    Value pipeline = shape.get("pipeline");
    List<Doc> parts = pipeline.isArray() ? pipeline.doc().documents() : List.of(shape);
    return parts.stream().anyMatch(part -> part.has(one) || part.has(other));
  }

  DocWriter write(DocWriter into) {
    return into.put("reason", code).put("explanation", text);
  }
}
