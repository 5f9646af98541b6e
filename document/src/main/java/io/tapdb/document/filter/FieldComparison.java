// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Truth;
import io.tapdb.document.expression.Variables;
import java.util.List;
import java.util.Map;

/**
 * A part of an {@code $expr} that compares one field with constants: the value of the field lies in
 * a set of intervals. Unlike a filter, an expression compares values of different types, takes an
 * array as one value, and a missing field for undefined.
 */
public final class FieldComparison implements Filter {
  private final Field field;
  private final Intervals values;
  private final Value text;
  private final boolean collated;

  /** A field of the document, and the expression that reads it. */
  record Field(FieldPath path, Expression value, ParseContext context) {}

  /**
   * Creates a comparison.
   *
   * @param values exact, and comparable by the collation
   * @param text the expression that it stands for
   */
  FieldComparison(Field field, Intervals values, Value text) {
    this.field = field;
    this.values = values;
    this.text = text;
    this.collated = !field.context().collation().isSimple() && values.dependsOnCollation();
  }

  /** The one that holds where all, or any, of several for one field do. */
  static FieldComparison of(List<FieldComparison> parts, boolean all) {
    List<Intervals> each = parts.stream().map(part -> part.values).toList();
    DocWriter written = new DocWriter().openArray(all ? "$and" : "$or");
    parts.forEach(part -> written.add(part.text));
    return new FieldComparison(
        parts.getFirst().field,
        all ? Intervals.sharedBy(each) : Intervals.ofAny(each),
        Value.of(written.close().build()));
  }

  FieldComparison opposite() {
    Doc written = new DocWriter().openArray("$not").add(text).close().build();
    return new FieldComparison(field, values.complement(), Value.of(written));
  }

  Map<String, Value> variables() {
    return field.context().variables();
  }

  public FieldPath path() {
    return field.path();
  }

  /** The bounds in an index without arrays on the path, where a missing field is null. */
  public Intervals scalarIntervals() {
    if (values.contains(Value.UNDEFINED)) {
      return values.with(Value.NULL);
    }
    return values.contains(Value.NULL) ? values.inexact() : values;
  }

  /** Whether a document with an array on the path may match; its keys are the elements. */
  public boolean admitsArrays() {
    return values.overlap(BsonTypes.ARRAY);
  }

  public boolean admitsMissing() {
    return values.contains(Value.UNDEFINED);
  }

  boolean isImpossible() {
    return values.list().isEmpty();
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    Variables variables = new Variables(field.context().operation());
    return admits(field.value().evaluate(document, variables), variables);
  }

  @Override
  public int[] matching(Batch batch) {
    Variables variables = new Variables(batch.work());
    ValueVector[] found = {field.value().evaluateAll(batch, variables)};
    return Truth.rows(
        Distinct.map(
            batch.size(), found, each -> Value.of(admits(each[0], variables)), batch.work()),
        true);
  }

  private boolean admits(Value value, Variables variables) {
    if (value.isMissing()) {
      return admitsMissing();
    }
    variables.meter().pass(value.length());
    return values.contains(collated ? field.context().collation().comparable(value) : value);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.add(path().text());
  }

  @Override
  public void describe(DocWriter into) {
    into.put("$expr", text);
  }

  @Override
  public void shape(StringBuilder into) {
    into.append(values.arePoints() ? '=' : '~').append(path());
  }
}
