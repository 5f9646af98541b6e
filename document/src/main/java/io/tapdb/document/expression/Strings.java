// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.invariant.io.LargeBuffers;

/** Operators on whole strings: concatenation, splitting, length and case. */
final class Strings {
  private Strings() {}

  static void register(OperatorRegistry registry) {
    registry.untilNull("$concat", Strings::concat);
    registry.unaryChargedForCopy(
        "$toLower", text -> cased(StringOperands.of(text), 'A', 'Z', 'a' - 'A'));
    registry.unaryChargedForCopy(
        "$toUpper", text -> cased(StringOperands.of(text), 'a', 'z', 'A' - 'a'));
    registry.fixed("$strcasecmp", 2, Strings::compareIgnoringCase);
    registry.unary(
        "$strLenBytes",
        text ->
            Value.of(
                Utf8.length(
                    StringOperands.require(
                        text,
                        QueryErrorCode.STR_LEN_BYTES_OF_NON_STRING,
                        "$strLenBytes argument"))));
    registry.unary(
        "$strLenCP",
        text ->
            Value.of(
                Utf8.characters(
                    StringOperands.require(
                        text, QueryErrorCode.STR_LEN_CP_OF_NON_STRING, "$strLenCP argument"))));
    registry.fixed("$split", 2, Strings::split);
  }

  private static Value concat(Value[] operands, Variables variables) {
    long length = 0;
    for (Value operand : operands) {
      if (operand.isNullish()) {
        return Value.NULL;
      }
      if (!operand.isString()) {
        throw new TapdbException(
            QueryErrorCode.CONCAT_OF_NON_STRING,
            "$concat only supports strings, not " + BsonTypes.name(operand.type()));
      }
      length += Utf8.length(operand);
    }
    ValueLimits.checkBytes(length);
    variables.hold(length);
    byte[] joined = LargeBuffers.allocate((int) length + 5);
    Utf8.writeLength(joined, (int) length + 1);
    int at = 4;
    for (Value operand : operands) {
      System.arraycopy(operand.bytes(), Utf8.start(operand), joined, at, Utf8.length(operand));
      at += Utf8.length(operand);
    }
    return Value.of(BsonTypes.STRING, joined, 0, joined.length);
  }

  /** The text with the case of its ASCII letters changed; other letters are unchanged. */
  private static Value cased(Value text, char first, char last, int shift) {
    Value copy = Utf8.slice(text, 0, Utf8.length(text));
    byte[] bytes = copy.bytes();
    for (int i = 4; i < bytes.length - 1; i++) {
      if (bytes[i] >= first && bytes[i] <= last) {
        bytes[i] += (byte) shift;
      }
    }
    return copy;
  }

  private static Value compareIgnoringCase(Value[] operands, Variables variables) {
    Value a = operands[0];
    Value b = operands[1];
    variables.hold((long) a.length() + b.length());
    Value left = cased(StringOperands.of(a), 'a', 'z', 'A' - 'a');
    Value right = cased(StringOperands.of(b), 'a', 'z', 'A' - 'a');
    return Value.of(Integer.signum(Comparisons.compare(left, right, Collation.SIMPLE)));
  }

  private static Value split(Value[] operands, Variables variables) {
    Value text = operands[0];
    Value separator = operands[1];
    if (text.isNullish() || separator.isNullish()) {
      return Value.NULL;
    }
    StringOperands.require(text, QueryErrorCode.SPLIT_OF_NON_STRING, "$split's first argument");
    if (separator.type() == BsonTypes.REGEX) {
      return RegexPieces.split(text, separator, variables);
    }
    StringOperands.require(
        separator, QueryErrorCode.SPLIT_BY_NON_STRING, "$split's second argument");
    int length = Utf8.length(separator);
    if (length == 0) {
      throw new TapdbException(
          QueryErrorCode.SPLIT_BY_NOTHING, "$split requires a non-empty separator");
    }
    ArrayWriter parts = new ArrayWriter(variables);
    int end = Utf8.length(text);
    int from = 0;
    for (int at = Utf8.indexOf(text, separator, 0, end, variables);
        at >= 0;
        at = Utf8.indexOf(text, separator, from, end, variables)) {
      variables.countStep();
      parts.add(Utf8.slice(text, from, at));
      from = at + length;
    }
    return parts.add(Utf8.slice(text, from, end)).build();
  }
}
