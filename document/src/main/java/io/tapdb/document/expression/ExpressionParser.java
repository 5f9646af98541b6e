// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parser of expressions: field paths, variables, literals, objects, arrays and operators.
 *
 * <p>A parser is immutable and has the scope of one nested expression: the variables and the
 * nesting depth. {@link #with} returns the parser of a nested scope.
 */
public final class ExpressionParser {
  private static final int MAX_DEPTH = 100;
  private static final int BYTES_PER_SCOPE = 16;

  private final ParseContext context;
  private final Scope scope;
  private final int depth;

  /**
   * The variables that one operator binds.
   *
   * @param slots where their values are at run time, by name
   * @param end the slot after theirs
   */
  private record Scope(Map<String, Integer> slots, int end, Scope outer) {}

  private ExpressionParser(ParseContext context, Scope scope, int depth) {
    this.context = context;
    this.scope = scope;
    this.depth = depth;
  }

  /** Parses a value as an expression. */
  public static Expression parse(Value value, ParseContext context) {
    return new ExpressionParser(context, null, 0).operand(value);
  }

  /** The same with variables, which get the first slots. */
  static Expression parse(Value value, List<String> variables, ParseContext context) {
    return new ExpressionParser(context, null, 0).with(variables).operand(value);
  }

  /** Whether there is an operator with this name, including the {@code $}. */
  public static boolean isOperator(String name) {
    return Operators.BY_NAME.containsKey(name);
  }

  /** Checks the name of a variable that the user defines. */
  public static void checkVariableName(String name) {
    VariableNames.checkUser(name);
  }

  ParseContext context() {
    return context;
  }

  /** The parser of a scope with one more variable. */
  ExpressionParser with(String variable) {
    return with(List.of(variable));
  }

  /** The same with several; of equal names the last counts. */
  ExpressionParser with(List<String> variables) {
    Map<String, Integer> slots = HashMap.newHashMap(variables.size());
    int slot = nextSlot();
    for (String name : variables) {
      slots.put(name, slot++);
    }
    return new ExpressionParser(context, new Scope(slots, slot, scope), depth);
  }

  /** The slot of the next variable. */
  int nextSlot() {
    return scope == null ? 0 : scope.end();
  }

  Expression operand(Value value) {
    // a name is looked up in each scope around it
    context
        .operation()
        .meter()
        .pass(value.length() + (scope == null ? 0 : (long) BYTES_PER_SCOPE * depth));
    return switch (value.type()) {
      case BsonTypes.STRING -> text(value);
      case BsonTypes.DOCUMENT -> deeper().document(value.doc());
      case BsonTypes.ARRAY -> deeper().array(value.doc());
      default -> new Constant(value);
    };
  }

  /** The arguments of an operator: the elements of an array, or the single value. */
  Expression[] operands(Value argument) {
    if (!argument.isArray()) {
      return new Expression[] {operand(argument)};
    }
    List<Expression> operands = new ArrayList<>();
    FieldCursor element = argument.doc().fields();
    while (element.next()) {
      operands.add(operand(element.value()));
    }
    return operands.toArray(new Expression[0]);
  }

  private ExpressionParser deeper() {
    if (depth >= MAX_DEPTH) {
      throw new TapdbException(
          ErrorCode.OVERFLOW, "expressions are nested deeper than " + MAX_DEPTH + " levels");
    }
    return new ExpressionParser(context, scope, depth + 1);
  }

  private Expression text(Value value) {
    if (value.length() < 6 || value.bytes()[value.offset() + 4] != '$') {
      return new Constant(value);
    }
    String text = value.string();
    if (text.startsWith("$$")) {
      return variable(text.substring(2));
    }
    if (text.length() == 1) {
      throw new TapdbException(AnyErrorCode.of(16872), "'$' by itself is not a valid FieldPath");
    }
    return FieldReference.of(current(), QueryPaths.parse(text.substring(1)), context);
  }

  private Expression variable(String text) {
    int dot = text.indexOf('.');
    String name = dot < 0 ? text : text.substring(0, dot);
    VariableNames.checkRead(name);
    Expression variable = variableNamed(name);
    // a final dot is refused as such, not as an empty path
    String path = text.endsWith(".") ? text : text.substring(dot + 1);
    return dot < 0 ? variable : FieldReference.of(variable, QueryPaths.parse(path), context);
  }

  private Expression current() {
    return lookup("CURRENT") == null ? RootReference.ROOT : variableNamed("CURRENT");
  }

  /** The slot of a variable; null if none of that name is in scope. */
  private Integer lookup(String name) {
    Scope at = scope;
    while (at != null && !at.slots().containsKey(name)) {
      at = at.outer();
    }
    return at == null ? null : at.slots().get(name);
  }

  private Expression variableNamed(String name) {
    Integer bound = lookup(name);
    if (bound != null) {
      return new VariableReference(bound);
    }
    Value brought = context.variables().get(name);
    if (brought != null) {
      return new Constant(brought);
    }
    return switch (name) {
      case "ROOT", "CURRENT" -> RootReference.ROOT;
      case "REMOVE" -> Constant.MISSING;
      case "USER_ROLES" -> new Constant(context.operation().userRoles());
      case "CLUSTER_TIME" -> new Constant(Value.timestamp(context.operation().clusterTime()));
      case "SEARCH_META" -> searchMeta();
      case "NOW" -> new Constant(Value.date(context.nowMillis()));
      default ->
          throw new TapdbException(
              QueryErrorCode.UNDEFINED_VARIABLE, "Use of undefined variable: " + name);
    };
  }

  private Expression searchMeta() {
    if (context.searchMeta() == null) {
      throw new TapdbException(
          AnyErrorCode.of(6347902),
          "Can't access $$SEARCH_META without a $search stage earlier in the pipeline");
    }
    return context.searchMeta().reference();
  }

  private Expression document(Doc document) {
    String first = document.firstName();
    if (first == null) {
      return new Constant(Value.of(Doc.EMPTY));
    }
    return first.startsWith("$") ? operator(document) : object(document);
  }

  private Expression operator(Doc document) {
    FieldCursor field = document.fields();
    field.next();
    String name = field.name();
    Value argument = field.value();
    if (field.next()) {
      throw new TapdbException(
          QueryErrorCode.ONE_OPERATOR_PER_OBJECT,
          "an expression specification must contain exactly one field, the name of the"
              + " expression. Found "
              + document.size()
              + " fields in "
              + document);
    }
    OperatorParser operator = Operators.BY_NAME.get(name);
    if (operator == null) {
      throw new TapdbException(
          ErrorCode.INVALID_PIPELINE_OPERATOR,
          "Unrecognized expression '" + name + "'" + LeftOut.because(name));
    }
    return DateSteps.around(operator.parse(argument, this), name, document);
  }

  private Expression object(Doc document) {
    List<String> names = new ArrayList<>();
    List<Expression> values = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    FieldCursor field = document.fields();
    while (field.next()) {
      String name = field.name();
      QueryPaths.checkField(name);
      if (!seen.add(name)) {
        throw new TapdbException(
            QueryErrorCode.DUPLICATE_OBJECT_FIELD,
            "duplicate field name specified in object literal: " + document);
      }
      names.add(name);
      values.add(operand(field.value()));
    }
    return ObjectExpression.of(names, values, context.cost().admitsConstant(values, document));
  }

  private Expression array(Doc elements) {
    List<Expression> values = new ArrayList<>();
    FieldCursor element = elements.fields();
    while (element.next()) {
      values.add(operand(element.value()));
    }
    return ArrayExpression.of(values, context.cost().admitsConstant(values, elements));
  }
}
