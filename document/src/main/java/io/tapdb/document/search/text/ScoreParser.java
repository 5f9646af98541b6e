// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;

/** Parses the option {@code score} of an operator. */
final class ScoreParser {
  private static final int MAX_FORMULA_BYTES = 64 * 1024;

  private ScoreParser() {}

  /** The operator with the score that the option asks for. */
  static Operator score(Spec spec, Operator operator) {
    return switch (spec.oneOf("boost", "constant", "function")) {
      case "boost" -> spec.read("boost", boost -> boost(boost, operator));
      case "constant" ->
          new Operator.Weighted(operator, spec.read("constant", ScoreParser::weight), true);
      default -> new Operator.Computed(operator, spec.read("function", ScoreParser::formula));
    };
  }

  private static Operator boost(Spec spec, Operator operator) {
    if (spec.oneOf("value", "path").equals("value")) {
      return new Operator.Weighted(operator, weight(spec), false);
    }
    Formula factor = new Formula.FieldValue(spec.text("path"), spec.number("undefined", 0));
    return new Operator.Computed(
        operator, new Formula.Product(List.of(new Formula.Relevance(), factor)));
  }

  private static float weight(Spec spec) {
    if (spec.number("value") < 0 || spec.number("value") > Float.MAX_VALUE) {
      throw spec.invalid("value", "must be from 0 to " + Float.MAX_VALUE);
    }
    return (float) spec.number("value") + 0f;
  }

  private static Formula formula(Spec spec) {
    if (spec.document().length() > MAX_FORMULA_BYTES) {
      throw spec.invalid("is larger than " + MAX_FORMULA_BYTES + " bytes");
    }
    String kind =
        spec.oneOf("add", "constant", "gauss", "log", "log1p", "multiply", "path", "score");
    return switch (kind) {
      case "add" -> new Formula.Sum(operands(spec, kind));
      case "multiply" -> new Formula.Product(operands(spec, kind));
      case "constant" -> new Formula.Constant(spec.number(kind));
      case "gauss" -> spec.read(kind, ScoreParser::gauss);
      case "log" -> new Formula.Logarithm(spec.read(kind, ScoreParser::formula), 0);
      case "log1p" -> new Formula.Logarithm(spec.read(kind, ScoreParser::formula), 1);
      case "path" -> fieldValue(spec);
      default -> {
        spec.choice(kind, "relevance");
        yield new Formula.Relevance();
      }
    };
  }

  private static List<Formula> operands(Spec spec, String name) {
    if (spec.list(name).size() < 2) {
      throw spec.invalid(name, "must have at least two expressions");
    }
    return spec.each(name, ScoreParser::formula);
  }

  private static Formula.FieldValue fieldValue(Spec spec) {
    if (spec.value("path").isString()) {
      return new Formula.FieldValue(spec.text("path"), 0);
    }
    return spec.read(
        "path", path -> new Formula.FieldValue(path.text("value"), path.number("undefined", 0)));
  }

  private static Formula gauss(Spec spec) {
    double decay = spec.number("decay", 0.5);
    if (decay <= 0 || decay >= 1) {
      throw spec.invalid("decay", "must lie between 0 and 1");
    }
    if (spec.number("scale") == 0) {
      throw spec.invalid("scale", "cannot be 0");
    }
    return new Formula.Gauss(
        fieldValue(spec),
        spec.number("origin"),
        spec.number("scale"),
        spec.number("offset", 0),
        decay);
  }
}
