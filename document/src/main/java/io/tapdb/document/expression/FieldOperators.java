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
  private static final NamedArguments GET =
      NamedArguments.of("$getField", 3041700, 3041701).required("field", 3041702).optional("input");

  private FieldOperators() {}

  static void register(OperatorRegistry registry) {
    registry.special("$getField", FieldOperators::get);
    registry.named(
        NamedArguments.of("$setField", 4161100, 4161101)
            .required("field", 4161102)
            .required("input", 4161109)
            .required("value", 4161103),
        (operands, variables) ->
            set("$setField", operands[0], operands[1], operands[2], variables));
    registry.named(
        NamedArguments.of("$unsetField", 4161100, 4161101)
            .required("field", 4161102)
            .required("input", 4161109),
        (operands, variables) ->
            set("$unsetField", operands[0], operands[1], Value.MISSING, variables));
  }

  private static Expression get(Value argument, ExpressionParser parser) {
    boolean named = argument.isDocument() && argument.doc().has("field");
    Expression[] operands =
        named ? GET.parse(argument, parser) : new Expression[] {parser.operand(argument), null};
    if (operands[1] == null) {
      operands[1] = parser.operand(Value.of("$$CURRENT"));
    }
    ValueFunction get =
        (values, variables) -> {
          String name = name("$getField", values[0], QueryErrorCode.GET_FIELD_NAME);
          Value input = values[1];
          if (input.isDocument()) {
            return input.doc().get(name);
          }
          return input.isNullish() && !input.isMissing() ? Value.NULL : Value.MISSING;
        };
    return Call.of(get, operands, parser.context());
  }

  private static String name(String operator, Value name, AnyErrorCode notString) {
    return StringOperands.require(name, notString, operator + "'s 'field'").string();
  }

  private static Value set(
      String operator, Value field, Value input, Value value, Variables variables) {
    String name = name(operator, field, QueryErrorCode.SET_FIELD_NAME);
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
          QueryErrorCode.NUL_IN_PATH_PART, "'field' of " + operator + " may not contain '\\0'");
    }
    variables.hold((long) input.length() + field.length() + value.length());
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
