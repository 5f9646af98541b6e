// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.bson.Value;
import java.util.BitSet;

/** {@code $trim}, {@code $ltrim} and {@code $rtrim}. */
final class Trimming {
  private static final String WHITESPACE =
      "\0 \t\n\u000b\f\r\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a";

  private Trimming() {}

  static void register(OperatorRegistry registry) {
    trim(registry, "$trim", true, true);
    trim(registry, "$ltrim", true, false);
    trim(registry, "$rtrim", false, true);
  }

  private static void trim(OperatorRegistry registry, String name, boolean left, boolean right) {
    registry.named(
        NamedArguments.of(name, 50696, 50694).required("input", 50695).optional("chars"),
        (operands, variables) -> {
          Value text = operands[0];
          Value characters = operands[1];
          if (text.isNullish() || (characters != null && characters.isNullish())) {
            return Value.NULL;
          }
          StringOperands.require(text, QueryErrorCode.TRIM_OF_NON_STRING, name + " input");
          String set =
              characters == null
                  ? WHITESPACE
                  : StringOperands.require(
                          characters, QueryErrorCode.TRIM_BY_NON_STRING, name + " 'chars'")
                      .string();
          variables.holdInBuffer(text.length());
          return trimmed(text.string(), characters(set, variables), left, right);
        });
  }

  private static BitSet characters(String text, Variables variables) {
    BitSet set = new BitSet();
    text.codePoints()
        .forEach(
            character -> {
              variables.countBytes(1);
              set.set(character);
            });
    return set;
  }

  private static Value trimmed(String text, BitSet set, boolean left, boolean right) {
    int from = 0;
    int to = text.length();
    while (left && from < to && set.get(text.codePointAt(from))) {
      from += Character.charCount(text.codePointAt(from));
    }
    while (right && to > from && set.get(text.codePointBefore(to))) {
      to -= Character.charCount(text.codePointBefore(to));
    }
    return Value.of(text.substring(from, to));
  }
}
