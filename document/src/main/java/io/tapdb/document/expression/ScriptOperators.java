// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.script.ScriptSource;
import io.tapdb.document.script.ScriptUse;

/** The operators that call JavaScript. They are never folded into constants. */
public final class ScriptOperators {
  /** The map phase of {@code mapReduce}, under the name that it has in MongoDB's plans. */
  public static final String EMIT = "$_internalJsEmit";

  private ScriptOperators() {}

  static void register(OperatorRegistry registry) {
    registry.special("$function", ScriptOperators::function);
    registry.special(EMIT, ScriptOperators::emit);
  }

  /** Refuses a script where none may be, and on a node that has JavaScript turned off. */
  public static void checkAllowed(String operator, ParseContext context) {
    if (context.scripts() == ScriptUse.REFUSED) {
      throw error(4660800, operator + " cannot be used inside a validator or the filter of a link");
    }
    if (context.scripts() == ScriptUse.RUN) {
      context.operation().checkJavaScript(QueryErrorCode.JAVASCRIPT_DISABLED);
    }
  }

  /** Whether a script's text is given as it is, and not as a field path or an operator. */
  private static boolean isConstant(Value source) {
    if (source.isDocument() && source.doc().size() == 1) {
      return source.doc().has("$literal") || source.doc().has("$const");
    }
    return !source.isDocument() && !(source.isString() && source.string().startsWith("$"));
  }

  private static Expression function(Value argument, ExpressionParser parser) {
    checkAllowed("$function", parser.context());
    if (!argument.isDocument()) {
      throw error(
          31260,
          "$function requires an object as an argument, found: " + BsonTypes.name(argument.type()));
    }
    Value body = required(argument, "body", 31261);
    if (!isConstant(body)) {
      throw error(31432, "The body function must be a constant expression");
    }
    Value source = parser.operand(body).constant();
    if (!ScriptSource.is(source)) {
      throw error(31262, "The body function must evaluate to type string or code");
    }
    Expression arguments = parser.operand(required(argument, "args", 31263));
    if (!required(argument, "lang", 31418).sameBytes(Value.of("js"))) {
      throw error(31419, "Currently the only supported language specifier is 'js'.");
    }
    String text = ScriptSource.of(source);
    return Call.unfolded(
        (operands, variables) -> {
          if (!operands[0].isArray()) {
            throw error(31266, "The args field must be of type array");
          }
          return variables.operation().scripts().call(text, operands[0].doc());
        },
        arguments);
  }

  private static Expression emit(Value argument, ExpressionParser parser) {
    checkAllowed(EMIT, parser.context());
    if (!argument.isDocument() || !ScriptSource.is(argument.doc().get("eval"))) {
      throw error(31221, EMIT + " requires an object with the map function in 'eval'");
    }
    String text = ScriptSource.of(argument.doc().get("eval"));
    return Call.unfolded(
        (operands, variables) -> {
          if (!operands[0].isDocument()) {
            throw error(31225, "'this' must be an object.");
          }
          return variables.operation().scripts().map(text, operands[0].doc());
        },
        parser.operand(required(argument, "this", 31223)));
  }

  private static Value required(Value argument, String name, int code) {
    Value value = argument.doc().get(name);
    if (value.isMissing()) {
      throw error(code, "The " + name + " field must be specified.");
    }
    return value;
  }

  private static TapdbException error(int code, String message) {
    return new TapdbException(AnyErrorCode.of(code), message);
  }
}
