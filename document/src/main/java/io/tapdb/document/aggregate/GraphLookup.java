// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.PathFilter;
import java.util.List;

/**
 * {@code $graphLookup}: joins each row with the documents that can be reached from it in a
 * collection; {@link GraphSearch} finds them.
 */
final class GraphLookup implements Stage {
  private static final List<String> REQUIRED =
      List.of("from", "startWith", "connectFromField", "connectToField", "as");
  private static final List<String> OPTIONAL =
      List.of("maxDepth", "depthField", "restrictSearchWithMatch");

  private final Doc specification;
  private final Expression startWith;
  private final FieldPath as;
  private final GraphSearch.Graph graph;
  private final ParseContext expressions;

  private GraphLookup(Doc specification, ParseContext expressions) {
    this.specification = specification;
    this.expressions = expressions;
    this.startWith = ExpressionParser.parse(specification.get("startWith"), expressions);
    this.as = path("as");
    this.graph =
        new GraphSearch.Graph(
            specification.get("from").string(),
            path("connectFromField"),
            path("connectToField"),
            restriction(),
            maxDepth(),
            path("depthField"));
    for (String name : REQUIRED) {
      if (!specification.has(name)) {
        throw new TapdbException(
            QueryErrorCode.GRAPH_ARGUMENT_MISSING, "$graphLookup requires '" + name + "'");
      }
    }
  }

  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument() || !specification.doc().get("from").isString()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "the $graphLookup specification must be an object with a string as 'from'");
    }
    if (specification.doc().get("from").string().isEmpty()) {
      throw new TapdbException(ErrorCode.INVALID_NAMESPACE, "'from' of $graphLookup is empty");
    }
    FieldCursor field = specification.doc().fields();
    while (field.next()) {
      if (!REQUIRED.contains(field.name()) && !OPTIONAL.contains(field.name())) {
        throw new TapdbException(
            QueryErrorCode.GRAPH_ARGUMENT_UNKNOWN,
            "unknown argument to $graphLookup: " + field.name());
      }
    }
    return new GraphLookup(specification.doc(), context.expressions());
  }

  /** The path in an argument, or null if there is none. */
  private FieldPath path(String name) {
    Value path = specification.get(name);
    require(
        path.isMissing() || path.isString(),
        QueryErrorCode.GRAPH_PATH_NOT_STRING,
        name,
        "a string");
    return path.isMissing() ? null : QueryPaths.parse(path.string());
  }

  private Filter restriction() {
    String name = "restrictSearchWithMatch";
    Value filter = specification.get(name);
    require(
        filter.isMissing() || filter.isDocument(),
        QueryErrorCode.GRAPH_FILTER_NOT_OBJECT,
        name,
        "an object");
    return Filters.parse(filter.isMissing() ? Doc.EMPTY : filter.doc(), expressions);
  }

  private long maxDepth() {
    String name = "maxDepth";
    Value depth = specification.get(name);
    if (depth.isMissing()) {
      return Long.MAX_VALUE;
    }
    require(depth.isNumber(), QueryErrorCode.GRAPH_DEPTH_NOT_NUMBER, name, "a number");
    require(Numbers.toLong(depth) >= 0, QueryErrorCode.GRAPH_DEPTH_NEGATIVE, name, "at least 0");
    require(Numbers.isIntegral(depth), QueryErrorCode.GRAPH_DEPTH_NOT_WHOLE, name, "an integer");
    return Numbers.toLong(depth);
  }

  private static void require(boolean holds, QueryErrorCode code, String name, String what) {
    if (!holds) {
      throw new TapdbException(code, "'" + name + "' of $graphLookup must be " + what);
    }
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private final Variables variables = new Variables(context.operation());

      @Override
      public Doc next() {
        Doc row = pull();
        if (row == null) {
          return null;
        }
        GraphSearch search = new GraphSearch(graph, expressions, context, variables);
        return FieldEdit.set(row, as, search.from(startWith.evaluate(row, variables)));
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    startWith.addDependencies(needed);
    return false;
  }

  @Override
  public boolean keeps(String path) {
    // setting a.b replaces an array in a, and so changes a.c too
    return !FieldPath.of(path).first().equals(as.first());
  }

  @Override
  public FieldPath impliedAt(PathFilter condition) {
    return Conditions.impliedBeside(condition, as);
  }

  @Override
  public List<String> replacedFields() {
    return as.isLast() ? List.of(as.first()) : List.of();
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$graphLookup", specification).build();
  }
}
