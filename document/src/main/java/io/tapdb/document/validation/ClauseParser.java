// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.validation;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.ArrayList;
import java.util.List;

/** Splits a valid filter into its clauses. */
record ClauseParser(ParseContext context) {
  /** A filter document; several conditions in it are an {@code $and}. */
  Clause document(Doc text) {
    List<Clause> clauses = new ArrayList<>();
    FieldCursor field = text.fields();
    while (field.next()) {
      if (!field.name().startsWith("$")) {
        atPath(field.name(), field.value(), clauses);
      } else if (!field.nameIs("$comment")) {
        clauses.add(topLevel(field.name(), field.value()));
      }
    }
    return all(clauses);
  }

  private static Clause all(List<Clause> clauses) {
    return clauses.size() == 1
        ? clauses.getFirst()
        : new Clause.Combination("$and", List.copyOf(clauses));
  }

  private Clause topLevel(String name, Value argument) {
    if (name.equals("$and") || name.equals("$or") || name.equals("$nor")) {
      return new Clause.Combination(name, documents(argument.doc()));
    }
    Doc text = single(name, argument);
    Filter filter = Filters.parse(text, context);
    return name.equals("$jsonSchema")
        ? new Clause.JsonSchema(filter, Filters.schemaOf(filter))
        : new Clause.Whole(filter, text);
  }

  private List<Clause> documents(Doc array) {
    List<Clause> clauses = array.values(element -> document(element.doc()));
    return List.copyOf(clauses);
  }

  private void atPath(String path, Value condition, List<Clause> into) {
    if (!Filters.isOperators(condition)) {
      into.add(leaf(path, condition.type() == BsonTypes.REGEX ? "$regex" : "$eq", condition));
      return;
    }
    FieldCursor operator = condition.doc().fields();
    while (operator.next()) {
      DocWriter alone = new DocWriter().copy(operator);
      switch (operator.name()) {
        case "$options" -> {}
        case "$not" -> into.add(negation(path, operator.value()));
        case "$regex" -> into.add(pattern(path, alone, condition));
        default -> into.add(leaf(path, operator.name(), Value.of(alone.build())));
      }
    }
  }

  private Clause pattern(String path, DocWriter alone, Value condition) {
    Doc own = alone.put("$options", condition.doc().get("$options")).build();
    Filter filter = Filters.parse(single(path, Value.of(own)), context);
    return new PathClause(filter, FieldPath.of(path), "$regex", single(path, condition));
  }

  private Clause negation(String path, Value condition) {
    List<Clause> inner = new ArrayList<>();
    atPath(path, condition, inner);
    return new Clause.Negation(all(inner));
  }

  private Clause leaf(String path, String operator, Value condition) {
    Doc text = single(path, condition);
    return new PathClause(Filters.parse(text, context), FieldPath.of(path), operator, text);
  }

  private static Doc single(String name, Value value) {
    return new DocWriter().put(name, value).build();
  }
}
