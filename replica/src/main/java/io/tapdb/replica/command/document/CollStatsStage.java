// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.document;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.definition.CollStatsCommand;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.slow.SlowOperations;
import java.util.List;
import java.util.Set;

/** The pipeline stage {@code $collStats}: one document about a collection. */
public record CollStatsStage(
    CollStatsCommand sizes, SlowOperations slow, ProcessFacts process, NodeClock clock) {
  static final String NAME = "$collStats";

  private static final Set<String> FIELDS =
      Set.of("storageStats", "count", "latencyStats", "queryExecStats");

  /** The document, in a list of its own. */
  List<Doc> rows(Namespace namespace, Value options) {
    Arguments given = NodeStages.options(NAME, options, FIELDS);
    if (given.isGiven("queryExecStats")) {
      throw new TapdbException(
          ErrorCode.NOT_IMPLEMENTED,
          NAME + ".queryExecStats is not supported: it is not counted by collection");
    }
    NodeStages.requireCollection(NAME, namespace);
    DocWriter row =
        new DocWriter()
            .put("ns", namespace.toString())
            .put("host", process.hostAndPort())
            .putDate("localTime", clock.millis());
    if (given.isGiven("latencyStats")) {
      boolean histograms = options(given, "latencyStats", "histograms").flag("histograms", false);
      slow.uses().of(namespace).writeLatencies(histograms, row.open("latencyStats"));
      row.close();
    }
    int scale = options(given, "storageStats", "scale").scale();
    options(given, "count");
    // a view has latencies only
    boolean sized = given.isGiven("storageStats") || given.isGiven("count");
    Doc stats = sized ? sizes.stats(namespace, scale) : Doc.EMPTY;
    if (given.isGiven("storageStats")) {
      row.put("storageStats", stats);
    }
    if (given.isGiven("count")) {
      row.put("count", stats.has("count") ? stats.get("count") : Value.of(0));
    }
    return List.of(row.build());
  }

  /** The options of a part of {@code $collStats}; none if the part is not asked for. */
  private static Arguments options(Arguments given, String part, String... allowed) {
    return Arguments.part(NAME + "." + part, given.document(part, Doc.EMPTY), Set.of(allowed));
  }
}
