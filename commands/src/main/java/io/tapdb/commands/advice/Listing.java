// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.shape.ShapeTotals;
import io.tapdb.replica.shape.TimeWindow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Which executions the list of shapes counts, and in which order it is. The advice on indexes rests
 * on all executions anyway.
 *
 * @param window null for all executions
 * @param sort the name of the figure that is largest in the first shape
 */
record Listing(TimeWindow window, String sort) {
  private static final String ALL = "all";
  private static final Map<String, ToDoubleFunction<ShapeTotals>> FIGURES =
      Map.of(
          "work", ShapeTotals::work,
          "time", ShapeTotals::micros,
          "calls", ShapeTotals::count,
          "meanTime", totals -> (double) totals.micros() / totals.count());

  static Listing of(Arguments request) {
    String window = request.string("window", ALL);
    String sort = request.string("sort", "work");
    if (!FIGURES.containsKey(sort)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "'sort' must be work, time, calls or meanTime, not '" + sort + "'");
    }
    return new Listing(window.equals(ALL) ? null : window(window), sort);
  }

  private static TimeWindow window(String label) {
    return Stream.of(TimeWindow.values())
        .filter(each -> each.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new TapdbException(
                    ErrorCode.BAD_VALUE,
                    "'window' must be 5m, 1h, 24h or all, not '" + label + "'"));
  }

  /** The value of {@code _queryCosts}. Version 0.8.0 ignores that, but refuses further fields. */
  Doc encode() {
    return new DocWriter()
        .put("window", window == null ? ALL : window.label())
        .put("sort", sort)
        .build();
  }

  static Listing decode(Value given) {
    Doc fields = given.isDocument() ? given.doc() : Doc.EMPTY;
    return of(Arguments.part("_queryCosts", fields, Set.of("window", "sort")));
  }

  /** The shapes that have run within the window, in order; equals keep theirs. */
  List<ShapeCost> sorted(List<ShapeCost> shapes) {
    return shapes.stream()
        .filter(cost -> cost.listed().totals().count() > 0)
        .sorted(
            Comparator.comparing(
                (ShapeCost cost) -> cost.listed().totals(),
                Comparator.comparingDouble(FIGURES.get(sort)).reversed()))
        .toList();
  }
}
