// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * {@code $cond} and {@code $switch}: the value of the first branch whose condition is true. Other
 * branches are not evaluated.
 */
final class Conditionals implements Expression {
  private static final NamedArguments COND =
      NamedArguments.of("$cond", 16020, 17083)
          .required("if", 17080)
          .required("then", 17081)
          .required("else", 17082);
  private static final NamedArguments SWITCH =
      NamedArguments.of("$switch", 40060, 40067).required("branches", 40068).optional("default");
  private static final NamedArguments BRANCH =
      NamedArguments.of("$switch branch", 40062, 40063)
          .required("case", 40064)
          .required("then", 40065);

  private final Expression[] conditions;
  private final Expression[] results;
  private final Expression otherwise;

  private Conditionals(Expression[] conditions, Expression[] results, Expression otherwise) {
    this.conditions = conditions;
    this.results = results;
    this.otherwise = otherwise;
  }

  static void register(OperatorRegistry registry) {
    registry.special("$cond", Conditionals::cond);
    registry.special("$switch", Conditionals::choose);
    registry.special("$ifNull", IfNull::parse);
  }

  private static Expression cond(Value argument, ExpressionParser parser) {
    Expression[] three =
        argument.isDocument() ? COND.parse(argument, parser) : parser.operands(argument);
    if (three.length != 3) {
      throw new TapdbException(
          QueryErrorCode.WRONG_OPERAND_COUNT,
          "Expression $cond takes exactly 3 arguments. " + three.length + " were passed in.");
    }
    Value condition = three[0].constant();
    if (condition != null) {
      return Truth.of(condition) ? three[1] : three[2];
    }
    return new Conditionals(new Expression[] {three[0]}, new Expression[] {three[1]}, three[2]);
  }

  private static Expression choose(Value argument, ExpressionParser parser) {
    Value[] values = SWITCH.values(argument);
    if (!values[0].isArray()) {
      throw new TapdbException(
          QueryErrorCode.SWITCH_BRANCHES_NOT_ARRAY,
          "$switch expected an array for 'branches', found: " + values[0]);
    }
    List<Expression> conditions = new ArrayList<>();
    List<Expression> results = new ArrayList<>();
    FieldCursor branch = values[0].doc().fields();
    while (branch.next()) {
      Expression[] pair = BRANCH.parse(branch.value(), parser);
      conditions.add(pair[0]);
      results.add(pair[1]);
    }
    if (conditions.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.SWITCH_WITHOUT_BRANCHES, "$switch requires at least one branch.");
    }
    return new Conditionals(
            conditions.toArray(new Expression[0]),
            results.toArray(new Expression[0]),
            values[1] == null ? null : parser.operand(values[1]))
        .decided();
  }

  /** The branch that constant conditions choose, or else the whole. */
  private Expression decided() {
    for (int i = 0; i < conditions.length; i++) {
      Value condition = conditions[i].constant();
      if (condition == null || Truth.of(condition)) {
        return condition == null ? this : results[i];
      }
    }
    return otherwise == null ? this : otherwise;
  }

  @Override
  public Value evaluate(Doc root, Variables variables) {
    for (int i = 0; i < conditions.length; i++) {
      variables.meter().pass(0);
      if (Truth.of(conditions[i].evaluate(root, variables))) {
        return results[i].evaluate(root, variables);
      }
    }
    if (otherwise == null) {
      throw new TapdbException(
          Arrays.stream(conditions).allMatch(condition -> condition.constant() != null)
              ? AnyErrorCode.of(40069)
              : QueryErrorCode.SWITCH_WITHOUT_MATCH,
          "$switch could not find a matching branch for an input, and no default was specified.");
    }
    return otherwise.evaluate(root, variables);
  }

  @Override
  public ValueVector evaluateAll(Batch batch, Variables variables) {
    batch.work().holdRows(batch.size());
    VectorBuilder values = new VectorBuilder(batch.size());
    int[] open = Selections.all(batch.size());
    for (int i = 0; i < conditions.length && open.length > 0; i++) {
      int[] holding = Truth.rows(conditions[i].evaluateAll(batch.select(open), variables), true);
      if (holding.length > 0) {
        int[] rows = Selections.within(open, holding);
        values.setAll(rows, results[i].evaluateAll(batch.select(rows), variables));
        open = Selections.within(open, Selections.without(holding, open.length));
      }
    }
    if (open.length > 0) {
      Batch rest = batch.select(open);
      values.setAll(
          open,
          otherwise == null
              ? Expression.super.evaluateAll(rest, variables)
              : otherwise.evaluateAll(rest, variables));
    }
    return values.build();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    for (int i = 0; i < conditions.length; i++) {
      conditions[i].addDependencies(needed);
      results[i].addDependencies(needed);
    }
    if (otherwise != null) {
      otherwise.addDependencies(needed);
    }
  }
}
