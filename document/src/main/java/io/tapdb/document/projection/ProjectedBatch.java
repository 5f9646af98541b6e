// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;
import java.util.HashMap;
import java.util.Map;

/** A batch after a projection that computes only top-level fields. */
final class ProjectedBatch extends Batch {
  private final ProjectionNode root;
  private final Batch input;
  private final Variables variables;
  private final Map<String, ValueVector> computed = new HashMap<>();

  /** Computes all fields at once, since one that nobody reads may fail too. */
  ProjectedBatch(ProjectionNode root, Batch input) {
    super(input.size(), input.work());
    this.root = root;
    this.input = input;
    this.variables = new Variables(work());
    for (String name : root.computedFields()) {
      Expression expression = ((ProjectionItem.Computed) root.item(name)).expression();
      ValueVector values = work().hold(expression.evaluateAll(input, variables));
      values.dictionary().forEach(ValueLimits::checkNesting);
      computed.put(name, values);
    }
  }

  @Override
  protected ValueVector read(FieldPath path) {
    if (root.keeps(path)) {
      return input.values(path);
    }
    return path.isLast() && computed.containsKey(path.first())
        ? computed.get(path.first())
        : work().hold(ValueVector.copiedAt(path, size(), row -> field(path.first(), row)));
  }

  @Override
  public Value field(String name, int row) {
    if (!root.copiesFrom(name)) {
      return computed.containsKey(name) ? computed.get(name).value(row) : Value.MISSING;
    }
    Value value = input.field(name, row);
    return root.item(name) instanceof ProjectionNode child && !value.isMissing()
        ? child.existing(value, Doc.EMPTY, variables)
        : value;
  }
}
