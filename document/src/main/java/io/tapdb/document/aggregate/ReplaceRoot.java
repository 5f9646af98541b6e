// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Fields;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.Variables;

/** {@code $replaceRoot} and {@code $replaceWith}: replaces each row by a computed document. */
final class ReplaceRoot implements Stage {
  private final Value specification;
  private final Expression root;

  private ReplaceRoot(Value specification, PipelineContext context) {
    this.specification = specification;
    this.root = ExpressionParser.parse(specification, context.expressions());
  }

  static Stage replaceRoot(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.REPLACE_ROOT_NOT_OBJECT,
          "expected an object as specification for $replaceRoot stage, got "
              + BsonTypes.name(specification.type()));
    }
    Fields fields = StageSpecification.fields("$replaceRoot", specification, "newRoot");
    return new ReplaceRoot(fields.required("newRoot"), context);
  }

  static Stage replaceWith(Value specification, PipelineContext context) {
    return new ReplaceRoot(specification, context);
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private final Variables variables = new Variables(context.operation());

      @Override
      public Doc next() {
        Doc row = pull();
        return row == null ? null : Metadata.carry(row, replaced(row, variables));
      }
    };
  }

  private Doc replaced(Doc row, Variables variables) {
    Value value = root.evaluate(row, variables);
    if (!value.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.REPLACE_ROOT_RESULT,
          "'newRoot' expression must evaluate to an object, but resulting value was: "
              + ValueSummary.value(value)
              + ". Type of resulting value: '"
              + BsonTypes.name(value.type())
              + "'.");
    }
    return value.doc();
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    root.addDependencies(needed);
    return true;
  }

  @Override
  public Doc describe() {
    return new DocWriter().open("$replaceRoot").put("newRoot", specification).close().build();
  }
}
