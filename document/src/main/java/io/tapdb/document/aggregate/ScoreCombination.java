// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.BoundExpression;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.Variables;
import java.util.Arrays;
import java.util.List;

/**
 * {@code $scoreFusion}: the average of normalized and weighted scores, or an expression of them. An
 * input that has not found a document counts with 0.
 *
 * @param expression has a variable for each input; null for the average
 * @param text the expression for the details of a score
 */
record ScoreCombination(
    List<FusionInput> inputs, Normalization normalization, BoundExpression expression, String text)
    implements Combination {
  static Combination parse(
      List<FusionInput> inputs, Fields input, Fields combination, ParseContext context) {
    Normalization normalization =
        Normalization.named(input.required("normalization", BsonTypes.STRING).string());
    String method =
        combination.optional("method", BsonTypes.STRING).map(Value::string).orElse("avg");
    if (!method.equals("avg") && !method.equals("expression")) {
      throw combination.errors().of(ErrorCode.BAD_VALUE, "method", "must be 'avg' or 'expression'");
    }
    Value formula = combination.get("expression");
    if (method.equals("avg") != formula.isMissing()) {
      throw new TapdbException(
          AnyErrorCode.of(10017300),
          "combination.expression and the combination.method 'expression' need each other");
    }
    if (formula.isMissing()) {
      return new ScoreCombination(inputs, normalization, null, null);
    }
    if (!combination.get("weights").isNullish()) {
      throw new TapdbException(
          AnyErrorCode.of(10017301),
          "combination.expression and combination.weights cannot both be specified");
    }
    List<String> names = inputs.stream().map(FusionInput::name).toList();
    return new ScoreCombination(
        inputs, normalization, new BoundExpression(formula, names, context), Score.text(formula));
  }

  private double weighted(FusionInput input, Hit hit) {
    return hit == null ? 0 : normalization.of(raw(hit), hit.range()) * input.weight();
  }

  /** A branch of {@code $or} beside {@code $text} finds rows without a score. */
  private static double raw(Hit hit) {
    return hit.score().isMissing() ? 0 : hit.score().float64();
  }

  @Override
  public double score(Doc row, List<Hit> hits, Variables variables) {
    double[] scores = new double[hits.size()];
    Arrays.setAll(scores, i -> weighted(inputs.get(i), hits.get(i)));
    if (expression == null) {
      return Arrays.stream(scores).sum() / scores.length;
    }
    List<Value> values = Arrays.stream(scores).mapToObj(Value::of).toList();
    return Score.number(expression.evaluate(row, values, variables));
  }

  @Override
  public void describe(DocWriter details) {
    details
        .put("description", "the combination of the normalized scores of the input pipelines:")
        .put("normalization", normalization.label())
        .open("combination");
    if (expression == null) {
      details.put("method", "average");
    } else {
      details.put("method", "custom expression").put("expression", text);
    }
    details.close();
  }

  @Override
  public void describe(FusionInput input, Hit hit, DocWriter details) {
    if (hit == null) {
      details.put("inputPipelineRawScore", 0).put("weight", input.weight()).put("value", 0);
      return;
    }
    details
        .put("inputPipelineRawScore", raw(hit))
        .put("weight", input.weight())
        .put("value", weighted(input, hit))
        .put("details", hit.details().isMissing() ? Value.array(Doc.EMPTY) : hit.details());
  }
}
