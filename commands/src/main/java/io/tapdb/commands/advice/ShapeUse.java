// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.shape.ShapeTotals;
import java.util.List;
import java.util.stream.Stream;

/**
 * The executions of a shape that a {@link Listing} counts, with their clients and their plan.
 *
 * @param appNames the first few in alphabetical order
 * @param plan the summary of the plan of a recent one; empty if that is unknown
 */
record ShapeUse(ShapeTotals totals, List<String> appNames, String plan) {
  static final ShapeUse NONE = new ShapeUse(ShapeTotals.NONE, List.of(), "");

  private static final int MAX_APP_NAMES = 10;

  /** Those of one client, whose application may have the empty name. */
  static ShapeUse of(ShapeTotals totals, String appName, String plan) {
    return totals.count() == 0
        ? NONE
        : new ShapeUse(totals, appName.isEmpty() ? List.of() : List.of(appName), plan);
  }

  /** With those of a client or a member whose last execution was earlier. */
  ShapeUse plus(ShapeUse earlier) {
    return new ShapeUse(
        totals.plus(earlier.totals),
        Stream.concat(appNames.stream(), earlier.appNames.stream())
            .distinct()
            .sorted()
            .limit(MAX_APP_NAMES)
            .toList(),
        plan.isEmpty() ? earlier.plan : plan);
  }

  /** About the length of its texts. */
  long bytes() {
    return plan.length() + appNames.stream().mapToLong(String::length).sum();
  }

  DocWriter write(DocWriter into) {
    return totals
        .write(into)
        .putTexts("appNames", appNames)
        .put("planSummary", plan.isEmpty() ? Value.MISSING : Value.of(plan));
  }

  static ShapeUse read(Doc row) {
    return new ShapeUse(
        ShapeTotals.read(row),
        row.has("appNames") ? row.get("appNames").doc().values(Value::string) : List.of(),
        row.has("planSummary") ? row.get("planSummary").string() : "");
  }
}
