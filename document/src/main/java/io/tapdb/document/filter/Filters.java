// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Parses filters, and analyses whole ones. */
public final class Filters {
  private Filters() {}

  /** Parses a filter that can test any document by itself; an empty one matches everything. */
  public static Filter parse(Doc filter, ParseContext context) {
    Filter parsed = new FilterParser(context).document(filter);
    if (withoutNear(parsed).text() != null) {
      throw LeafOperators.bad("$text is not allowed in this context");
    }
    return parsed;
  }

  /** Parses the filter of a {@code $match}, which may search a text index. */
  public static Filter parseForMatch(Doc filter, ParseContext context) {
    Filter parsed = new FilterParser(context).document(filter);
    withoutNear(parsed);
    return parsed;
  }

  private static SearchFilters withoutNear(Filter filter) {
    SearchFilters search = SearchFilters.of(filter);
    if (search.near() != null) {
      throw SearchFilters.nearNotAllowed();
    }
    return search;
  }

  /**
   * Parses a filter for the documents of a collection. Writes and positional operators test a
   * document again after it was found, so {@code $sampleRate} and {@code $rand} draw the same
   * numbers whenever this filter meets the same {@code _id}.
   */
  public static Filter parseForStored(String database, Doc filter, ParseContext context) {
    return new FilterParser(context, database).document(filter);
  }

  /** The conjunction of the filters. */
  public static Filter and(List<Filter> filters) {
    return filters.isEmpty() ? Always.TRUE : LogicalFilter.and(filters, meterOf(filters));
  }

  /** The disjunction of at least one filter. */
  public static Filter or(List<Filter> filters) {
    return LogicalFilter.or(filters, meterOf(filters));
  }

  private static WorkMeter meterOf(List<Filter> filters) {
    for (Filter filter : filters) {
      WorkMeter meter =
          switch (filter) {
            case LogicalFilter logical -> logical.meter;
            case PathFilter leaf -> leaf.meter;
            default -> WorkMeter.NONE;
          };
      if (meter != WorkMeter.NONE) {
        return meter;
      }
    }
    return WorkMeter.NONE;
  }

  /**
   * The shape: the filter without its constants. Filters with the same shape can use the same query
   * plan.
   */
  public static String shape(Filter filter) {
    StringBuilder shape = new StringBuilder();
    filter.shape(shape);
    return shape.toString();
  }

  /** The paths that the filter reads. */
  public static Dependencies dependencies(Filter filter) {
    Dependencies needed = new Dependencies();
    filter.addDependencies(needed);
    return needed;
  }

  /** Whether a filter can test batches: it reads named fields, without chance or JavaScript. */
  public static boolean readsBatches(Filter filter) {
    return isRepeatable(filter) && !dependencies(filter).isWhole();
  }

  private static boolean isRepeatable(Filter filter) {
    if (filter instanceof LogicalFilter || filter instanceof Not) {
      return filter.children().stream().allMatch(Filters::isRepeatable);
    }
    return filter instanceof ExpressionFilter expression
        ? !ExpressionText.varies(expression.text())
        : filter instanceof PathFilter
            || filter instanceof FieldComparison
            || filter instanceof Always;
  }

  /** The most conditions that one test of a document runs. A list of values counts as one. */
  public static int conditions(Filter filter) {
    int sum = 0;
    for (Filter child : filter instanceof LogicalFilter all ? all.tests() : filter.children()) {
      sum += conditions(child);
    }
    return Math.max(1, sum);
  }

  /** Whether the filter has a {@code $meta}. */
  public static boolean readsMetadata(Filter filter) {
    if (filter instanceof ExpressionFilter expression) {
      return expression.readsMetadata();
    }
    return !(filter instanceof PathFilter)
        && filter.children().stream().anyMatch(Filters::readsMetadata);
  }

  /**
   * Whether a filter can be tested on any document. An expression may fail on those that the
   * conditions before it rule out.
   */
  public static boolean cannotFail(Filter filter) {
    if (filter instanceof LogicalFilter || filter instanceof Not) {
      return filter.children().stream().allMatch(Filters::cannotFail);
    }
    return filter instanceof PathFilter
        || filter instanceof FieldComparison
        || filter instanceof Always;
  }

  /** Whether a filter may decide otherwise for null at a path than for a missing field. */
  public static boolean tellsNullFromMissing(Filter filter, FieldPath path) {
    if (filter instanceof PathFilter leaf) {
      return leaf.path().text().equals(path.text())
          ? leaf.test().accepts(Value.NULL, null) != leaf.test().accepts(Value.MISSING, null)
          : leaf.path().overlaps(path);
    }
    if (filter instanceof FieldComparison comparison) {
      return comparison.path().overlaps(path) && !comparison.scalarIntervals().isExact();
    }
    return (filter instanceof LogicalFilter || filter instanceof Not)
        ? filter.children().stream().anyMatch(child -> tellsNullFromMissing(child, path))
        : dependencies(filter).overlaps(path.text());
  }

  /** Whether a filter may decide otherwise for equal numbers of different types. */
  public static boolean tellsNumberTypes(Filter filter) {
    if (filter instanceof PathFilter leaf) {
      return leaf.test() instanceof TypeMatcher;
    }
    return (filter instanceof LogicalFilter || filter instanceof Not)
        ? filter.children().stream().anyMatch(Filters::tellsNumberTypes)
        : !(filter instanceof FieldComparison);
  }

  /** The filter as a document. */
  public static Doc describe(Filter filter) {
    if (filter == Always.TRUE) {
      return Doc.EMPTY;
    }
    DocWriter writer = new DocWriter();
    filter.describe(writer);
    return writer.build();
  }

  /**
   * The equalities that every matching document meets: an upsert sets these fields in the document
   * it inserts.
   */
  public static List<PathFilter> equalities(Filter filter) {
    List<PathFilter> equalities = new ArrayList<>();
    for (Filter part : filter instanceof And ? filter.children() : List.of(filter)) {
      if (part instanceof PathFilter leaf && leaf.equality() != null) {
        equalities.add(leaf);
      }
    }
    return equalities;
  }

  /** Whether the condition for a path is a document of operators, not a value to compare with. */
  public static boolean isOperators(Value condition) {
    return FilterParser.isOperators(condition);
  }

  /** The schema of a filter that consists of {@code $jsonSchema} alone. */
  public static Schema schemaOf(Filter filter) {
    return ((SchemaFilter) filter).schema();
  }

  /**
   * The first values that a filter tests at a path, for a message.
   *
   * @param elements whether an array at the end of the path counts as its elements
   */
  public static List<Value> valuesAt(Doc document, FieldPath path, boolean elements) {
    TestedValues tested = new TestedValues(elements);
    var unused = new PathWalk(path, WorkMeter.NONE).any(document, tested, null);
    return tested.values();
  }

  /** Shows an action all values that a filter tests at a path: an array after its elements. */
  public static void forEachValueAt(Doc document, FieldPath path, Consumer<Value> action) {
    var unused = new PathWalk(path, WorkMeter.NONE).any(document, new EveryValue(action), null);
  }
}
