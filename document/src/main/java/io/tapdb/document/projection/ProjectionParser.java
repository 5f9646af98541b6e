// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Truth;
import io.tapdb.document.filter.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The parser of projections of find and of {@code $project}, which differ in a few operators. */
final class ProjectionParser {

  private final ParseContext context;
  private final Filter filter;
  private final boolean inFind;
  private final ProjectionNode root = new ProjectionNode();
  private final SliceProjection slices = new SliceProjection();
  private final List<FieldPath> slicePaths = new ArrayList<>();
  private PositionalProjection positional;
  private boolean picksElements;
  private boolean showsMetadata;

  /** Whether this is an inclusion; null until a field decides it. */
  private Boolean inclusion;

  private boolean idMentioned;
  private boolean idIncluded;

  ProjectionParser(ParseContext context, Filter filter, boolean inFind) {
    this.context = context;
    this.filter = filter;
    this.inFind = inFind;
  }

  Projection projection(Doc specification) {
    if (specification.isEmpty() && !inFind) {
      throw new TapdbException(
          QueryErrorCode.PROJECTION_EMPTY, "projection specification must have at least one field");
    }
    FieldCursor field = specification.fields();
    while (field.next()) {
      String name = field.name();
      idMentioned |= name.equals("_id") || name.startsWith("_id.");
      element("", name, field.value());
    }
    boolean included = inclusion == null ? isInclusionByDefault() : inclusion;
    if (included) {
      slicePaths.forEach(path -> root.add(path, ProjectionItem.Fixed.INCLUDE));
      if (!idMentioned) {
        root.add(FieldPath.of("_id"), ProjectionItem.Fixed.INCLUDE);
      }
    } else if (idIncluded) {
      root.remove("_id");
    }
    root.finish(included);
    return new Projection(root, slices, positional, context.operation());
  }

  /**
   * Decides for specifications that contain only {@code _id} and operators allowed in both kinds.
   */
  private boolean isInclusionByDefault() {
    return idIncluded || (slices.isEmpty() && picksElements) || (showsMetadata && !inFind);
  }

  private void element(String prefix, String name, Value value) {
    boolean dollar =
        (name.equals("$") && !prefix.isEmpty()) || name.endsWith(".$") || name.contains(".$.");
    if (dollar && !inFind) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_IN_STAGE,
          "Cannot use positional projection in aggregation projection");
    }
    if (value.isDocument()) {
      if (dollar) {
        throw new TapdbException(
            QueryErrorCode.POSITIONAL_WITH_OBJECT,
            "positional projection cannot be used with an expression or sub object");
      }
      subObject(prefix, name, value.doc());
    } else if (value.isNumber() || value.type() == BsonTypes.BOOLEAN) {
      flag(prefix, name, Truth.of(value), dollar);
    } else if (dollar) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_WITH_LITERAL,
          "positional projection cannot be used with a literal");
    } else {
      computed(prefix, name, value, QueryErrorCode.LITERAL_IN_EXCLUSION);
    }
  }

  private FieldPath path(String prefix, String name) {
    context.cost().addRepeated(prefix, 1);
    context.operation().meter().count(prefix.length() + name.length() + 32L);
    return QueryPaths.parse(prefix + name);
  }

  private void flag(String prefix, String name, boolean include, boolean dollar) {
    boolean id = prefix.isEmpty() && name.equals("_id");
    if (include && dollar) {
      positional(prefix, name);
    } else {
      root.add(
          path(prefix, name),
          include ? ProjectionItem.Fixed.INCLUDE : ProjectionItem.Fixed.EXCLUDE);
    }
    if (id) {
      idIncluded = include;
      return;
    }
    if (inclusion != null && inclusion != include) {
      throw new TapdbException(
          include ? QueryErrorCode.INCLUSION_IN_EXCLUSION : QueryErrorCode.EXCLUSION_IN_INCLUSION,
          String.format(
              Locale.ROOT,
              "Cannot do %s on field %s in %s projection",
              include ? "inclusion" : "exclusion",
              prefix + name,
              include ? "exclusion" : "inclusion"));
    }
    inclusion = include;
  }

  private void positional(String prefix, String name) {
    if (positional != null) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_TWICE,
          "Cannot specify more than one positional projection per query.");
    }
    if (picksElements) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_WITH_ELEM_MATCH,
          "Cannot specify positional operator and $elemMatch.");
    }
    if (filter == null) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_WITHOUT_FILTER,
          "Projections with a positional operator require a matcher");
    }
    String full = prefix + name;
    if (!full.endsWith(".$") || full.indexOf(".$") != full.length() - 2) {
      throw new TapdbException(
          QueryErrorCode.POSITIONAL_IN_THE_MIDDLE,
          "As of 4.4, it's illegal to specify positional operator in the middle of a path."
              + " Positional projection may only be used at the end, for example: a.b.$.");
    }
    FieldPath path = path("", full.substring(0, full.length() - 2));
    root.add(path, ProjectionItem.Fixed.INCLUDE);
    positional = new PositionalProjection(path, filter);
  }

  private void subObject(String prefix, String name, Doc object) {
    String first = object.firstName();
    if (first == null) {
      throw new TapdbException(
          QueryErrorCode.SUB_PROJECTION_EMPTY,
          "An empty sub-projection is not a valid value. Found empty object at path "
              + prefix
              + name);
    }
    if (first.startsWith("$") && object.size() == 1) {
      operator(prefix, name, object, first);
      return;
    }
    String inside = prefix + name + '.';
    path(prefix, name);
    FieldCursor field = object.fields();
    while (field.next()) {
      element(inside, field.name(), field.value());
    }
  }

  private void operator(String prefix, String name, Doc object, String operator) {
    if (inFind && operator.equals("$slice")) {
      slice(prefix, name, object);
    } else if (operator.equals("$elemMatch")) {
      elemMatch(prefix, name, object);
    } else if (operator.equals("$meta")) {
      // allowed in both kinds of projections
      root.add(
          path(prefix, name),
          new ProjectionItem.Computed(ExpressionParser.parse(Value.of(object), context)));
      showsMetadata = true;
    } else if (ExpressionParser.isOperator(operator)) {
      computed(prefix, name, Value.of(object), QueryErrorCode.EXPRESSION_IN_EXCLUSION);
    } else {
      throw new TapdbException(
          QueryErrorCode.PROJECTION_UNKNOWN_EXPRESSION,
          "Unknown expression " + operator + LeftOut.because(operator));
    }
  }

  private void elemMatch(String prefix, String name, Doc object) {
    if (!inFind) {
      throw new TapdbException(
          ErrorCode.INVALID_PIPELINE_OPERATOR, "Cannot use $elemMatch in this context");
    }
    if (!object.get("$elemMatch").isDocument()) {
      throw new TapdbException(
          QueryErrorCode.ELEM_MATCH_NOT_OBJECT,
          "elemMatch: Invalid argument, object required, but got "
              + BsonTypes.name(object.get("$elemMatch").type()));
    }
    if (positional != null) {
      throw new TapdbException(
          QueryErrorCode.ELEM_MATCH_WITH_POSITIONAL,
          "Cannot specify positional operator and $elemMatch.");
    }
    if (!path(prefix, name).isLast()) {
      throw new TapdbException(
          QueryErrorCode.ELEM_MATCH_NESTED, "Cannot use $elemMatch projection on a nested field.");
    }
    root.add(path("", name), new ElemMatchProjection(name, object, context));
    picksElements = true;
  }

  /**
   * Parses {@code $slice} as the operator of find if the argument fits, otherwise as the
   * expression.
   */
  private void slice(String prefix, String name, Doc object) {
    Value argument = object.get("$slice");
    FieldPath path = path(prefix, name);
    long[] range = SliceArguments.parse(argument);
    if (range == null) {
      computed(prefix, name, Value.of(object), QueryErrorCode.EXPRESSION_IN_EXCLUSION);
      return;
    }
    // the array is sliced after the fields are selected, so here its path only has to be kept
    slices.add(path, range[0], range[1]);
    slicePaths.add(path);
  }

  private void computed(String prefix, String name, Value value, AnyErrorCode inExclusion) {
    FieldPath path = path(prefix, name);
    if (inclusion != null && !inclusion) {
      throw new TapdbException(
          inExclusion,
          "Cannot use an expression " + name + ": " + value + " in an exclusion projection");
    }
    inclusion = true;
    Expression expression = ExpressionParser.parse(value, context);
    root.add(path, new ProjectionItem.Computed(expression));
  }
}
