// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The parser of filters. It is immutable and belongs to one nesting depth; it also knows whether it
 * parses a filter for whole documents or for array elements.
 */
final class FilterParser {
  private static final int MAX_DEPTH = 100;
  private static final int MAX_PATH_PARTS = 200;

  private final ParseContext context;
  private final String database;
  private final int depth;
  private final boolean inElement;

  /** A parser of filters for any rows. */
  FilterParser(ParseContext context) {
    this(context, null);
  }

  /** A parser of filters only for the documents that are stored in this database. */
  FilterParser(ParseContext context, String database) {
    this(context, database, 0, false);
  }

  private FilterParser(ParseContext context, String database, int depth, boolean inElement) {
    if (depth > MAX_DEPTH) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "exceeded maximum query tree depth of " + MAX_DEPTH);
    }
    this.context = context;
    this.database = database;
    this.depth = depth;
    this.inElement = inElement;
  }

  ParseContext context() {
    return context;
  }

  WorkMeter meter() {
    return context.operation().meter();
  }

  Collation collation() {
    return context.collation();
  }

  /** The form in which an operand is compared; a collation's key can be many times as long. */
  Value comparable(Value operand) {
    Value comparable = collation().comparable(operand);
    if (comparable.bytes() != operand.bytes()) {
      context.cost().add(comparable.length());
    }
    return comparable;
  }

  /** The random numbers of one operator for each document; see {@link Filters#parseForStored}. */
  Function<Doc, RandomGenerator> randomness() {
    if (!isForStored()) {
      return row -> context.random();
    }
    long seed = context.random().nextLong();
    return document -> new DocumentRandom(seed, document);
  }

  /** Whether the filter tests documents as they are stored, without metadata. */
  boolean isForStored() {
    return database != null;
  }

  /** The database of those documents; null for other rows. */
  String database() {
    return database;
  }

  /** Whether this is inside {@code $elemMatch}. */
  boolean isInElement() {
    return inElement;
  }

  FilterParser deeper() {
    return new FilterParser(context, database, depth + 1, inElement);
  }

  FilterParser forElements() {
    return new FilterParser(context, database, depth + 1, true);
  }

  /** Parses a filter document. */
  Filter document(Doc filter) {
    List<Filter> parts = new ArrayList<>();
    FieldCursor field = filter.fields();
    while (field.next()) {
      meter().pass(field.elementEnd() - field.elementStart());
      String name = field.name();
      Filter part =
          name.startsWith("$") ? topLevel(name, field.value()) : atPath(name, field.value());
      if (part != null) {
        parts.add(part);
      }
    }
    return parts.isEmpty() ? Always.TRUE : LogicalFilter.and(parts, meter());
  }

  private Filter topLevel(String name, Value argument) {
    TopLevelOperators.Parser operator = TopLevelOperators.BY_NAME.get(name);
    if (operator == null) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "unknown top level operator: " + name);
    }
    return operator.parse(argument, this);
  }

  private FieldPath path(String name) {
    // the node's own parsing reads stored definitions, which must not be refused
    if (name.length() >= MAX_PATH_PARTS
        && context.operation() != Operation.UNSTOPPABLE
        && name.chars().filter(c -> c == '.').count() >= MAX_PATH_PARTS) {
      throw new TapdbException(
          QueryErrorCode.FILTER_PATH_TOO_LONG,
          "FieldPath is too long: it has more than " + MAX_PATH_PARTS + " parts");
    }
    return FieldPath.of(name);
  }

  private Filter atPath(String name, Value value) {
    FieldPath path = path(name);
    if (isOperators(value)) {
      Filter near = inElement ? null : NearFilter.parse(path, value.doc(), meter());
      return near == null ? atPath(path, operators(value.doc())) : near;
    }
    if (value.type() == BsonTypes.REGEX) {
      return new PathFilter(path, RegexArguments.literal(value, this), false, meter());
    }
    return new PathFilter(path, LeafOperators.equality(value, this), false, meter());
  }

  /** Applies tests to a path; each of them may match a different element of an array. */
  private Filter atPath(FieldPath path, ValueMatcher test) {
    Filter ofElements = test.elementFilter();
    context.cost().addRepeated(path.text(), ofElements == null ? 1 : ofElements.children().size());
    boolean negated = false;
    ValueMatcher inner = test;
    while (inner instanceof NotMatcher not) {
      negated = !negated;
      inner = not.test();
    }
    if (!(inner instanceof AllOfMatcher all)) {
      return new PathFilter(path, inner, negated, meter());
    }
    if (all.tests().size() == 1) {
      ValueMatcher only = all.tests().getFirst();
      return atPath(path, negated ? new NotMatcher(only) : only);
    }
    List<Filter> parts = new ArrayList<>();
    all.tests().forEach(part -> parts.add(atPath(path, part)));
    Filter and = LogicalFilter.and(parts, meter());
    return negated ? new Not(and) : and;
  }

  /** Whether a value is a document of operators rather than one to compare with. */
  static boolean isOperators(Value value) {
    if (!value.isDocument()) {
      return false;
    }
    Doc document = value.doc();
    String first = document.firstName();
    // a DBRef has field names with dollars
    return first != null && first.startsWith("$") && !(document.has("$ref") && document.has("$id"));
  }

  /** Parses a document of operators into a single test. */
  ValueMatcher operators(Doc operators) {
    FilterParser inside = deeper();
    List<ValueMatcher> tests = new ArrayList<>();
    FieldCursor field = operators.fields();
    while (field.next()) {
      // an operator may look for its siblings
      meter().pass(operators.length());
      String name = field.name();
      LeafOperators.Parser operator = LeafOperators.BY_NAME.get(name);
      if (operator == null) {
        throw new TapdbException(ErrorCode.BAD_VALUE, "unknown operator: " + name);
      }
      ValueMatcher test = operator.parse(field.value(), operators, inside);
      if (test != null) {
        tests.add(test);
      }
    }
    return tests.size() == 1 ? tests.getFirst() : new AllOfMatcher(tests, meter());
  }
}
