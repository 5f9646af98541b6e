// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The breadth-first search of {@link GraphLookup} for one row, with one query for each depth. */
final class GraphSearch {
  private static final int OVERHEAD = 88;

  /**
   * What is searched.
   *
   * @param depthField where found documents get their depth, or null
   */
  record Graph(
      String collection,
      FieldPath connectFrom,
      FieldPath connectTo,
      Filter restriction,
      long maxDepth,
      FieldPath depthField) {}

  private final Graph graph;
  private final ParseContext expressions;
  private final StageContext context;
  private final Variables variables;
  private final Set<Value> foundIds = new TreeSet<>(BsonOrder.COMPARATOR);
  private final Set<Value> followed;

  /** The values to search for at the next depth. */
  private final List<Value> frontier = new ArrayList<>();

  private final DocWriter found = DocWriter.array();
  private long bytes;
  private final QueryMemory.Part memory;

  GraphSearch(Graph graph, ParseContext expressions, StageContext context, Variables variables) {
    this.graph = graph;
    this.followed = new TreeSet<>(expressions.collation());
    this.expressions = expressions;
    this.context = context;
    this.variables = variables;
    this.memory = context.operation().queryMemory().part("$graphLookup");
  }

  /** The array of the documents reached from a value, or from the elements of an array. */
  Value from(Value start) {
    try (memory) {
      return search(start);
    }
  }

  private Value search(Value start) {
    PathValues.elements(start, this::follow);
    for (long depth = 0; !frontier.isEmpty(); depth++) {
      Pipeline query = Pipeline.of(List.of(new Match(filter())));
      frontier.clear();
      try (Rows rows = context.collections().read(graph.collection(), query)) {
        for (Doc row = rows.next(); row != null; row = rows.next()) {
          visit(row, depth);
        }
      }
    }
    return found.buildArray();
  }

  private Filter filter() {
    List<Filter> filters = new ArrayList<>();
    filters.add(LocalValues.matching(graph.connectTo(), frontier, expressions));
    filters.add(graph.restriction());
    if (frontier.stream().anyMatch(Value::isNullish)) {
      // unlike in $lookup, null does not connect to a missing field
      Doc exists =
          new DocWriter().open(graph.connectTo().text()).put("$exists", true).close().build();
      filters.add(Filters.parse(exists, expressions));
    }
    return Filters.and(filters);
  }

  private void visit(Doc document, long depth) {
    Value id = document.get("_id");
    if (id.isMissing()) {
      throw new TapdbException(
          QueryErrorCode.GRAPH_WITHOUT_ID,
          "$graphLookup requires an _id in the documents of " + graph.collection());
    }
    if (!remember(foundIds, id.detached())) {
      return;
    }
    Doc result =
        graph.depthField() == null
            ? document
            : FieldEdit.set(document, graph.depthField(), Value.of(depth));
    hold(result.length());
    found.add(result);
    if (depth < graph.maxDepth()) {
      PathValues.each(result, graph.connectFrom(), this::follow);
    }
  }

  private void follow(Value value) {
    Value kept = value.detached();
    if (remember(followed, kept)) {
      frontier.add(kept);
    }
  }

  /** Adds a value to a set; returns whether it is new. */
  private boolean remember(Set<Value> values, Value value) {
    variables.countStep();
    boolean added = values.add(value);
    hold(added ? value.length() + OVERHEAD : 0);
    return added;
  }

  private void hold(int more) {
    bytes += more;
    if (bytes > context.unspillableBytes()) {
      throw new TapdbException(
          QueryErrorCode.GRAPH_TOO_LARGE,
          "$graphLookup exceeds the memory limit of "
              + context.unspillableBytes()
              + " bytes; use 'maxDepth' or 'restrictSearchWithMatch'");
    }
    // the buffer of the found documents has spare room, and exists twice while it grows
    memory.resize(bytes + 2L * found.size());
  }
}
