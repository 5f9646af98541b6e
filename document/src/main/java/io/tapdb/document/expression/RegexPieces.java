// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.bson.Value;

/** {@code $split}, {@code $replaceOne} and {@code $replaceAll} with a regular expression. */
final class RegexPieces {
  private RegexPieces() {}

  /** The texts between the matches, each followed by the groups of its match. */
  static Value split(Value input, Value regex, Variables variables) {
    String text = decoded(input, variables);
    return RegexOperators.program(regex, variables)
        .search(
            text,
            match -> {
              ArrayWriter parts = new ArrayWriter(variables);
              int from = 0;
              while (match.find()) {
                variables.countStep();
                parts.add(part(text, from, match.start(0)));
                for (int group = 1; group <= match.groupCount(); group++) {
                  parts.add(part(text, match.start(group), match.end(group)));
                }
                from = match.end(0);
              }
              return parts.add(part(text, from, text.length())).build();
            });
  }

  /** The replacement is taken as it is; it cannot name a group. */
  static Value replace(
      Value input, Value regex, Value replacement, boolean all, Variables variables) {
    String text = decoded(input, variables);
    return RegexOperators.program(regex, variables)
        .search(
            text,
            match -> {
              Utf8Builder result = new Utf8Builder(variables);
              int from = 0;
              for (boolean more = true; more && match.find(); more = all) {
                variables.countStep();
                result.add(part(text, from, match.start(0))).add(replacement);
                from = match.end(0);
              }
              return result.add(part(text, from, text.length())).build();
            });
  }

  private static String decoded(Value input, Variables variables) {
    // a Java string has up to two bytes for each
    variables.hold(2L * input.length());
    return input.string();
  }

  /** Empty for a group that is no part of the match. */
  private static Value part(String text, int from, int to) {
    return from < 0 || to <= from ? Utf8.EMPTY : Value.of(text.substring(from, to));
  }
}
