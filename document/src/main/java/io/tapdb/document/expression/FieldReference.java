// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldName;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;

/**
 * The value at a dotted path of a document or variable. A path through an array gives the array of
 * the values in its documents; numbers in the path are field names.
 */
final class FieldReference implements Expression {
  private static final int ELEMENT_BYTES = 8;

  private final Expression base;
  private final FieldPath path;
  private final FieldName[] names;
  private final int last;

  private FieldReference(Expression base, FieldPath path) {
    this.base = base;
    this.path = path;
    this.names = path.parts().stream().map(FieldName::new).toArray(FieldName[]::new);
    this.last = path.size() - 1;
  }

  static Expression of(Expression base, FieldPath path, ParseContext context) {
    return Call.folded(new FieldReference(base, path), new Expression[] {base}, context);
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    if (base == RootReference.ROOT) {
      return in(root, 0, variables);
    }
    return under(base.evaluate(root, variables), 0, variables);
  }

  @Override
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    ValueVector values = base == RootReference.ROOT ? batch.values(path) : null;
    return values == null ? Expression.super.evaluateAll(batch, variables) : values;
  }

  @Override
  public String topField() {
    return base == RootReference.ROOT && last == 0 ? path.first() : null;
  }

  private Value under(Value value, int part, Variables variables) {
    if (value.isDocument()) {
      return in(value.doc(), part, variables);
    }
    return value.isArray() ? overArray(value.doc(), part, variables) : Value.MISSING;
  }

  private Value in(Doc document, int part, Variables variables) {
    Value value = variables.meter().field(document, names[part]);
    if (part < last) {
      return under(value, part + 1, variables);
    }
    if (value.isDocument()) {
      variables.meter().pass(value.length());
    }
    return value;
  }

  private Value overArray(Doc elements, int part, Variables variables) {
    variables.meter().pass(elements.length());
    DocWriter found = DocWriter.array();
    FieldCursor element = elements.fields();
    while (element.next()) {
      Value value = element.value();
      if (value.isDocument()) {
        Value nested = in(value.doc(), part, variables);
        if (!nested.isMissing()) {
          variables.hold(nested.length() + (long) ELEMENT_BYTES);
          variables.meter().pass(nested.length());
          found.add(nested);
        }
      }
    }
    return found.buildArray();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    if (base == RootReference.ROOT) {
      needed.add(path.text());
    } else {
      base.addDependencies(needed);
    }
  }
}
