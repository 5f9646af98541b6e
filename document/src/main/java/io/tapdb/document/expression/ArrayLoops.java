// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** Shared by the operators that bind variables: {@code $map $filter $reduce $let}. */
final class ArrayLoops {
  private ArrayLoops() {}

  static void register(OperatorRegistry registry) {
    registry.special("$map", MapArray::parse);
    registry.special("$filter", FilterArray::parse);
    registry.special("$reduce", ReduceArray::parse);
    registry.special("$let", Let::parse);
  }

  /** The name of the loop variable given by {@code as}, by default {@code this}. */
  static String variableName(Value as, String operator) {
    return variableName(as, "this", operator);
  }

  /**
   * The name of a variable of a loop.
   *
   * @param given null if the argument is omitted
   */
  static String variableName(Value given, String otherwise, String operator) {
    if (given == null) {
      return otherwise;
    }
    String name =
        StringOperands.require(given, ErrorCode.FAILED_TO_PARSE, "a variable's name in " + operator)
            .string();
    VariableNames.checkUser(name);
    return name;
  }

  /**
   * The variables of a loop, followed by the one for the index if the body can read it.
   *
   * @param indexAs the argument {@code arrayIndexAs}, or null for {@code $$IDX}
   * @param ifSame the code for an index with the name of another variable
   */
  static List<String> withIndex(
      List<String> names, Value indexAs, Value body, int ifSame, String operator) {
    if (indexAs == null && !ExpressionText.mentions(body, "$$IDX")) {
      return names;
    }
    String index = variableName(indexAs, "IDX", operator);
    if (names.contains(index)) {
      throw sameName(ifSame, index, operator);
    }
    List<String> all = new ArrayList<>(names);
    all.add(index);
    return all;
  }

  static TapdbException sameName(int code, String name, String operator) {
    return new TapdbException(AnyErrorCode.of(code), operator + " has two variables named " + name);
  }
}
