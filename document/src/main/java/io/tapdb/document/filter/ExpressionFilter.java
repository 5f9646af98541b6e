// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.Operation;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Truth;
import io.tapdb.document.expression.Variables;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** {@code $expr}: matches documents for which an aggregation expression is true. */
final class ExpressionFilter implements Filter {
  private final Value text;
  private final Expression expression;
  private final boolean random;
  private final boolean readsMetadata;
  private final Operation operation;
  private final ParseContext context;
  private final Function<Doc, RandomGenerator> randomness;

  /** Made when a planner asks. */
  private Filter parts;

  ExpressionFilter(Value text, ParseContext context, Function<Doc, RandomGenerator> randomness) {
    this.text = text;
    this.expression = ExpressionParser.parse(text, context);
    this.random = ExpressionText.drawsValues(text);
    this.readsMetadata = ExpressionText.mentions(text, "$meta") && readsMetadata(expression);
    this.operation = context.operation();
    this.context = context;
    this.randomness = randomness;
  }

  private static boolean readsMetadata(Expression expression) {
    Dependencies needed = new Dependencies();
    expression.addDependencies(needed);
    return !needed.metadata().isEmpty();
  }

  Value text() {
    return text;
  }

  Map<String, Value> variables() {
    return context.variables();
  }

  /** Another expression with the same variables. */
  ExpressionFilter with(Value other) {
    return new ExpressionFilter(other, context.apart(), randomness);
  }

  boolean isConstantArray(Value operand) {
    Value constant = ExpressionParser.parse(operand, context.apart()).constant();
    return constant != null && constant.isArray();
  }

  boolean readsMetadata() {
    return readsMetadata;
  }

  /** The same condition as filters that an index can serve, as far as it has such parts. */
  Filter parts() {
    Filter made = parts;
    if (made == null) {
      // the parts would draw other random numbers than the whole
      made = random ? null : new ExpressionParts(context, this::withoutParts).of(text);
      made = made == null ? this : made;
      parts = made;
    }
    return made;
  }

  private Filter withoutParts(Value part) {
    ExpressionFilter filter = new ExpressionFilter(part, context, randomness);
    filter.parts = filter;
    return filter;
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    Variables variables = new Variables(operation, randomness.apply(document));
    variables.meter().pass(random ? document.length() : 0);
    return Truth.of(expression.evaluate(document, variables));
  }

  @Override
  public int[] matching(Batch batch) {
    return Truth.rows(expression.evaluateAll(batch, new Variables(batch.work())), true);
  }

  @Override
  public void addDependencies(Dependencies needed) {
    expression.addDependencies(needed);
    if (random) {
      // keeps the filter behind stages that make several rows of one
      needed.addWhole();
    }
  }

  @Override
  public void describe(DocWriter into) {
    into.put("$expr", text);
  }

  @Override
  public void shape(StringBuilder into) {
    into.append("expr");
    if (parts() != this) {
      parts().shape(into);
    }
  }
}
