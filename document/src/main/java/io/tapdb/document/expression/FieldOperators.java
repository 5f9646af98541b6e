// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * {@code $getField}, {@code $setField} and {@code $unsetField}: access to a field by name instead
 * of path, for names that contain dots or dollar signs.
 */
final class FieldOperators {
  private static final int WITHOUT_FIELD = 3041702;
  private static final NamedArguments GET =
      NamedArguments.of("$getField", 3041700, 3041701)
          .required("field", WITHOUT_FIELD)
          .optional("input");

  private FieldOperators() {}

  static void register(OperatorRegistry registry) {
    registry.special("$getField", FieldOperators::get);
    setter(
        registry,
        NamedArguments.of("$setField", 4161100, 4161101)
            .required("field", 4161102)
            .required("value", 4161103)
            .required("input", 4161109));
    setter(
        registry,
        NamedArguments.of("$unsetField", 4161100, 4161101)
            .required("field", 4161102)
            .required("input", 4161109));
  }

  private static void setter(OperatorRegistry registry, NamedArguments arguments) {
    String operator = arguments.operator();
    registry.special(
        operator,
        (argument, parser) -> {
          Expression[] operands = arguments.parse(argument, parser);
          AnyErrorCode notString = codeOfBadName(argument.doc().get("field"));
          ValueFunction set =
              (values, variables) ->
                  set(
                      operator,
                      name(operator, values[0], notString),
                      values[values.length - 1],
                      values.length == 3 ? values[1] : Value.MISSING,
                      variables);
          return Call.of(set, operands, parser.context());
        });
  }

  /** The code for a name that is no string tells whether it is a path, computed or a literal. */
  private static AnyErrorCode codeOfBadName(Value text) {
    if (text.isString()) {
      return QueryErrorCode.SET_FIELD_NAME;
    }
    boolean computed =
        text.isArray()
            || (text.isDocument()
                && !text.doc().isEmpty()
                && !text.doc().has("$literal")
                && !text.doc().has("$const"));
    return AnyErrorCode.of(computed ? 4161106 : 4161107);
  }

  private static Expression get(Value argument, ExpressionParser parser) {
    boolean named = argument.isDocument() && argument.doc().has("field");
    AnyErrorCode notString =
        !named && NamedArguments.areIn(argument)
            ? AnyErrorCode.of(WITHOUT_FIELD)
            : QueryErrorCode.GET_FIELD_NAME;
    Expression[] operands =
        named ? GET.parse(argument, parser) : new Expression[] {parser.operand(argument), null};
    if (operands[1] == null) {
      operands[1] = parser.operand(Value.of("$$CURRENT"));
    }
    ValueFunction get =
        (values, variables) -> {
          String name = name("$getField", values[0], notString);
          Value input = values[1];
          if (input.isDocument()) {
            return variables.meter().field(input.doc(), name);
          }
          return input.isNullish() && !input.isMissing() ? Value.NULL : Value.MISSING;
        };
    return Call.of(get, operands, parser.context());
  }

  private static String name(String operator, Value name, AnyErrorCode notString) {
    return StringOperands.require(name, notString, operator + "'s 'field'").string();
  }

  private static Value set(
      String operator, String name, Value input, Value value, Variables variables) {

    if (input.isNullish()) {
      return Value.NULL;
    }
    if (!input.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.SET_FIELD_OF_NON_OBJECT,
          operator
              + " requires 'input' to evaluate to type Object, found: "
              + BsonTypes.name(input.type()));
    }
    if (name.indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(9534700), "'field' of " + operator + " may not contain '\\0'");
    }
    variables.hold((long) input.length() + name.length() + value.length());
    return Value.of(replaced(input.doc(), name, ValueLimits.checkNesting(value)));
  }

  private static Doc replaced(Doc document, String name, Value value) {
    ValueLimits.checkBytes((long) document.length() + value.length());
    DocWriter writer = new DocWriter(document.length() + value.length() + 16);
    boolean found = false;
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!field.nameIs(name)) {
        writer.copy(field);
      } else if (!found) {
        writer.put(name, value);
        found = true;
      }
    }
    return found ? writer.build() : writer.put(name, value).build();
  }
}
