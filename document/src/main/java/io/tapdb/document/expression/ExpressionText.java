// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.Set;

/** Searches expressions that are not parsed. */
public final class ExpressionText {
  private static final Set<String> VARYING =
      Set.of("$rand", "$createUUID", "$createObjectId", "$currentDate");
  private static final Set<String> SCRIPTS =
      Set.of("$function", "$accumulator", "$_internalJsEmit", "$_internalJsReduce");

  private ExpressionText() {}

  /** Whether two evaluations for the same row may differ. */
  public static boolean varies(Value expression) {
    return drawsValues(expression) || hasScript(expression);
  }

  /** Whether an operator calls JavaScript. */
  public static boolean hasScript(Value expression) {
    return operatorAmong(expression, SCRIPTS) != null;
  }

  /** Whether an operator draws a value by chance or from the clock. */
  public static boolean drawsValues(Value expression) {
    return operatorAmong(expression, VARYING) != null;
  }

  /** The first of these operators or stages that is used outside of a literal, or null. */
  public static String operatorAmong(Value expression, Set<String> names) {
    if (!expression.isDocument() && !expression.isArray()) {
      return null;
    }
    FieldCursor field = expression.doc().fields();
    while (field.next()) {
      if (field.nameStartsWith('$') && names.contains(field.name())) {
        return field.name();
      }
      String found = field.nameIs("$literal") ? null : operatorAmong(field.value(), names);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /**
   * Whether a field name or a string in the expression starts with this operator or variable, also
   * in a literal.
   */
  public static boolean mentions(Value expression, String name) {
    if (!expression.isDocument() && !expression.isArray()) {
      return expression.isString() && expression.string().startsWith(name);
    }
    FieldCursor field = expression.doc().fields();
    while (field.next()) {
      if (field.name().startsWith(name) || mentions(field.value(), name)) {
        return true;
      }
    }
    return false;
  }
}
