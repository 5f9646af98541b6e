// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.PathFilter;
import java.util.Map;
import java.util.Set;

/** {@code $redact}: an expression decides for each level of a row whether it is kept. */
final class Redact implements Stage {
  private final Value specification;
  private final ParseContext expressions;
  private final Expression decision;
  private final boolean readsRoot;

  private Redact(Value specification, ParseContext expressions) {
    this.specification = specification;
    this.expressions = expressions;
    this.decision = ExpressionParser.parse(specification, expressions);
    this.readsRoot = ExpressionText.mentions(specification, "$$ROOT");
  }

  static Stage parse(Value specification, PipelineContext context) {
    Map<String, Value> decisions =
        Map.of(
            "KEEP", Value.of("keep"), "PRUNE", Value.of("prune"), "DESCEND", Value.of("descend"));
    return new Redact(specification, context.expressions().with(decisions));
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private final Variables variables = new Variables(context.operation());

      @Override
      public Doc next() {
        for (Doc row = pull(); row != null; row = pull()) {
          Value kept = redacted(row, decisionFor(row), variables);
          if (!kept.isMissing()) {
            return Metadata.carry(row, kept.doc());
          }
        }
        return null;
      }
    };
  }

  /**
   * The expression for all levels of a row: paths start at the level, {@code $$ROOT} at the row.
   */
  private Expression decisionFor(Doc row) {
    return readsRoot
        ? ExpressionParser.parse(
            specification, expressions.apart().with(Map.of("ROOT", Value.of(row))))
        : decision;
  }

  /** What is kept of a value, or missing. */
  private static Value redacted(Value value, Expression decision, Variables variables) {
    variables.countStep();
    variables.meter().pass(value.length());
    if (!value.isDocument()) {
      return value.isArray() ? descended(value, decision, variables) : value;
    }
    return redacted(value.doc(), decision, variables);
  }

  private static Value redacted(Doc level, Expression decision, Variables variables) {
    Value value = Value.of(level);
    Value result = decision.evaluate(level, variables);
    return switch (result.isString() ? result.string() : "") {
      case "keep" -> value;
      case "prune" -> Value.MISSING;
      case "descend" -> descended(value, decision, variables);
      default ->
          throw new TapdbException(
              QueryErrorCode.REDACT_RESULT,
              "the expression of $redact must give $$KEEP, $$PRUNE or $$DESCEND, but gave another value of type "
                  + BsonTypes.name(result.type()));
    };
  }

  private static Value descended(Value parent, Expression decision, Variables variables) {
    DocWriter writer = parent.isArray() ? DocWriter.array() : new DocWriter();
    FieldCursor field = parent.doc().fields();
    while (field.next()) {
      Value kept = redacted(field.value(), decision, variables);
      if (parent.isDocument()) {
        writer.put(field.name(), kept);
      } else if (!kept.isMissing()) {
        writer.add(kept);
      }
    }
    return parent.isArray() ? writer.buildArray() : Value.of(writer.build());
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.addWhole();
    return false;
  }

  /** The stage only removes. */
  @Override
  public FieldPath impliedAt(PathFilter condition) {
    boolean present = Set.of("$exists", "$type").contains(condition.operator());
    return (present ? Conditions.needsValue(condition) : Conditions.findsScalars(condition))
        ? condition.path()
        : null;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$redact", specification).build();
  }
}
