// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * The named arguments of an operator in a fixed order, some of them required, with the error code
 * that MongoDB has for each mistake in them.
 */
public final class NamedArguments {
  private static final int OPTIONAL = 0;

  private record Argument(String name, int ifMissing) {}

  private final String operator;
  private final int ifNoObject;
  private final int ifUnknown;
  private final List<Argument> arguments = new ArrayList<>();

  private NamedArguments(String operator, int ifNoObject, int ifUnknown) {
    this.operator = operator;
    this.ifNoObject = ifNoObject;
    this.ifUnknown = ifUnknown;
  }

  /**
   * The declaration of an operator's arguments, still empty.
   *
   * @param ifNoObject the code for an operator that is given no object
   * @param ifUnknown the code for a name that is not declared
   */
  public static NamedArguments of(String operator, int ifNoObject, int ifUnknown) {
    return new NamedArguments(operator, ifNoObject, ifUnknown);
  }

  public NamedArguments required(String name, int ifMissing) {
    arguments.add(new Argument(name, ifMissing));
    return this;
  }

  NamedArguments optional(String name) {
    return required(name, OPTIONAL);
  }

  /** Whether an argument is an object of named arguments, and not an expression. */
  static boolean areIn(Value argument) {
    return argument.isDocument()
        && (argument.doc().isEmpty() || !argument.doc().firstName().startsWith("$"));
  }

  String operator() {
    return operator;
  }

  /** The unparsed arguments in the order declared; null for omitted ones. */
  public Value[] values(Value argument) {
    if (!argument.isDocument()) {
      throw failed(
          ifNoObject,
          operator
              + " only supports an object as its argument, found: "
              + BsonTypes.name(argument.type()));
    }
    Value[] values = new Value[arguments.size()];
    FieldCursor field = argument.doc().fields();
    while (field.next()) {
      values[indexOf(field.name())] = field.value();
    }
    for (int i = 0; i < values.length; i++) {
      Argument each = arguments.get(i);
      if (values[i] == null && each.ifMissing() != OPTIONAL) {
        throw failed(each.ifMissing(), "Missing '" + each.name() + "' parameter to " + operator);
      }
    }
    return values;
  }

  private int indexOf(String name) {
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i).name().equals(name)) {
        return i;
      }
    }
    throw failed(ifUnknown, "Unrecognized argument to " + operator + ": " + name);
  }

  private static TapdbException failed(int code, String message) {
    return new TapdbException(AnyErrorCode.of(code), message);
  }

  /** The arguments parsed as expressions, in the order declared; null for omitted ones. */
  Expression[] parse(Value argument, ExpressionParser parser) {
    Value[] values = values(argument);
    Expression[] parsed = new Expression[values.length];
    for (int i = 0; i < values.length; i++) {
      parsed[i] = values[i] == null ? null : parser.operand(values[i]);
    }
    return parsed;
  }
}
