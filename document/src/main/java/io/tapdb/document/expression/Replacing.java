// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;

/** {@code $replaceOne} and {@code $replaceAll}: replaces a substring or the match of a pattern. */
final class Replacing {
  private Replacing() {}

  static void register(OperatorRegistry registry) {
    replace(registry, "$replaceOne", false);
    replace(registry, "$replaceAll", true);
  }

  private static void replace(OperatorRegistry registry, String name, boolean all) {
    registry.named(
        NamedArguments.of(name, 51751, 51750)
            .required("input", 51749)
            .required("find", 51748)
            .required("replacement", 51747),
        (operands, variables) -> {
          checked(
              operands[0], QueryErrorCode.REPLACE_IN_NON_STRING, name + " requires that 'input'");
          boolean byRegex = operands[1].type() == BsonTypes.REGEX;
          if (!byRegex) {
            checked(
                operands[1], QueryErrorCode.REPLACE_OF_NON_STRING, name + " requires that 'find'");
          }
          checked(
              operands[2],
              QueryErrorCode.REPLACE_BY_NON_STRING,
              name + " requires that 'replacement'");
          for (Value operand : operands) {
            if (operand.isNullish()) {
              return Value.NULL;
            }
          }
          return byRegex
              ? RegexPieces.replace(operands[0], operands[1], operands[2], all, variables)
              : replaced(operands, all, variables);
        });
  }

  private static void checked(Value operand, AnyErrorCode notString, String what) {
    if (!operand.isNullish()) {
      StringOperands.require(operand, notString, what);
    }
  }

  private static Value replaced(Value[] operands, boolean all, Variables variables) {
    Value text = operands[0];
    Value find = operands[1];
    int end = Utf8.length(text);
    int at = Utf8.indexOf(text, find, 0, end, variables);
    if (at < 0) {
      return text;
    }
    Utf8Builder result = new Utf8Builder(variables);
    int from = 0;
    while (at >= 0) {
      variables.countStep();
      result.add(text, from, at).add(operands[2], 0, Utf8.length(operands[2]));
      from = at + Utf8.length(find);
      boolean empty = Utf8.length(find) == 0;
      boolean more = all && !(empty && from == end);
      if (empty && from < end) {
        // an empty search string matches before every character and at the end
        int next = Utf8.next(text, from);
        result.add(text, from, next);
        from = next;
      }
      at = more ? Utf8.indexOf(text, find, from, end, variables) : -1;
    }
    return result.add(text, from, end).build();
  }
}
