// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.ElementOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * {@code $sortArray}: sorts an array by its elements, or by fields of the documents in it. {@code
 * $top}, {@code $topN}, {@code $bottom} and {@code $bottomN} take an end of that order.
 */
final class ArraySorting {
  private static final NamedArguments ARGUMENTS =
      NamedArguments.of("$sortArray", 2942500, 2942501)
          .required("input", 2942502)
          .required("sortBy", 2942503);

  private ArraySorting() {}

  static void register(OperatorRegistry registry) {
    registry.special("$sortArray", ArraySorting::parse);
    one(registry, NamedArguments.of("$top", 7212113, 7212114).required("input", 7212115), 721213);
    one(
        registry,
        NamedArguments.of("$bottom", 7212122, 7212123).required("input", 7212124),
        721217);
    few(
        registry,
        NamedArguments.of("$topN", 721218, 721219)
            .required("n", 7212110)
            .required("input", 7212111),
        721210);
    few(
        registry,
        NamedArguments.of("$bottomN", 7212117, 7212118)
            .required("n", 7212119)
            .required("input", 7212120),
        721214);
  }

  private static void one(OperatorRegistry registry, NamedArguments arguments, int ifNoArray) {
    String name = arguments.operator();
    ending(
        registry,
        arguments,
        order ->
            (operands, variables) -> {
              if (operands[0].isNullish()) {
                return Value.NULL;
              }
              ArrayAccess.require(operands[0], AnyErrorCode.of(ifNoArray), "The input of " + name);
              return ArrayBuilding.elements(operands[0], variables).stream()
                  .min(variables.meter().counting(name.equals("$top") ? order : order.reversed()))
                  .orElse(Value.NULL);
            });
  }

  /**
   * Registers {@code $topN} or {@code $bottomN}.
   *
   * @param code for an {@code n} that is no integer; the next two are for an input that is no
   *     array, and for a negative {@code n}
   */
  private static void few(OperatorRegistry registry, NamedArguments arguments, int code) {
    String name = arguments.operator();
    ending(
        registry,
        arguments,
        order ->
            (operands, variables) -> {
              Value count = operands[0];
              if (count.isNullish() || operands[1].isNullish()) {
                return Value.NULL;
              }
              boolean whole = count.isNumber() && Numbers.isIntegral(count);
              if (!whole || Numbers.toLong(count) < 0) {
                throw new TapdbException(
                    AnyErrorCode.of(whole ? code + 2 : code),
                    "'n' of " + name + " must be an integer of 0 or more, not " + count);
              }
              ArrayAccess.require(operands[1], AnyErrorCode.of(code + 1), "The input of " + name);
              List<Value> all = ArrayBuilding.elements(operands[1], variables);
              all.sort(variables.meter().counting(order));
              int kept = (int) Math.min(Numbers.toLong(count), all.size());
              int from = name.equals("$topN") ? 0 : all.size() - kept;
              return ArrayBuilding.arrayOf(all.subList(from, from + kept), variables);
            });
  }

  /** Registers an operator whose last argument is an optional {@code sortBy}. */
  private static void ending(
      OperatorRegistry registry,
      NamedArguments before,
      Function<Comparator<Value>, ValueFunction> function) {
    NamedArguments arguments = before.optional("sortBy");
    registry.special(
        arguments.operator(),
        (argument, parser) -> {
          Value[] given = arguments.values(argument);
          Value sortBy = given[given.length - 1];
          Expression[] operands = new Expression[given.length - 1];
          Arrays.setAll(operands, i -> parser.operand(given[i]));
          Comparator<Value> order = order(sortBy == null ? Value.of(1) : sortBy, parser.context());
          return Call.of(function.apply(order), operands, parser.context());
        });
  }

  private static Expression parse(Value argument, ExpressionParser parser) {
    Value[] arguments = ARGUMENTS.values(argument);
    Comparator<Value> order = order(arguments[1], parser.context());
    return Call.of(
        (operands, variables) -> sorted(operands[0], order, variables),
        new Expression[] {parser.operand(arguments[0])},
        parser.context());
  }

  private static Comparator<Value> order(Value sortBy, ParseContext context) {
    return sortBy.isDocument()
        ? ElementOrder.byFields(
            truncated(sortBy.doc()),
            context.collation(),
            context.operation().meter(),
            AnyErrorCode.of(2942505))
        : ElementOrder.directed(
            context.collation(), sortBy, AnyErrorCode.of(sortBy.isNumber() ? 2942506 : 2942507));
  }

  /** The fraction of a direction is ignored, as in the stage {@code $sort}. */
  private static Doc truncated(Doc pattern) {
    DocWriter whole = new DocWriter();
    FieldCursor field = pattern.fields();
    while (field.next()) {
      whole.put(field.name(), field.value().isNumber() ? Numbers.toLong(field.value()) : 0);
    }
    return whole.build();
  }

  private static Value sorted(Value array, Comparator<Value> order, Variables variables) {
    if (array.isNullish()) {
      return Value.NULL;
    }
    ArrayAccess.require(array, QueryErrorCode.SORT_ARRAY_OF_NON_ARRAY, "The input of $sortArray");
    List<Value> elements = ArrayBuilding.elements(array, variables);
    elements.sort(variables.meter().counting(order));
    return ArrayBuilding.arrayOf(elements, variables);
  }
}
