// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.regex.RegexProgram;

/** The arguments of {@code $regex} and {@code $options}. */
final class RegexArguments {
  private RegexArguments() {}

  /** The test for a value of type regular expression. */
  static RegexMatcher literal(Value regex, FilterParser parser) {
    RegexProgram program =
        RegexProgram.of(regex.regexPattern(), regex.regexOptions(), parser.context().operation());
    return new RegexMatcher(
        parser.context().ofIndex() ? program.forIndex() : program, parser.collation());
  }

  static ValueMatcher regex(Value argument, Doc siblings, FilterParser parser) {
    Value options = siblings.get("$options");
    if (!options.isMissing() && !options.isString()) {
      throw LeafOperators.bad("$options has to be a string");
    }
    String letters = options.isMissing() ? "" : options.string();
    if (argument.isString()) {
      return new RegexMatcher(
          RegexProgram.of(argument.string(), letters, parser.context().operation()),
          parser.collation());
    }
    if (argument.type() != BsonTypes.REGEX) {
      throw LeafOperators.bad("$regex has to be a string");
    }
    String own = argument.regexOptions();
    if (!own.isEmpty() && !options.isMissing()) {
      throw new TapdbException(
          options.offset() < argument.offset()
              ? QueryErrorCode.REGEX_AND_OPTIONS
              : AnyErrorCode.of(51075),
          "options set in both $regex and $options");
    }
    return new RegexMatcher(
        RegexProgram.of(
            argument.regexPattern(), own.isEmpty() ? letters : own, parser.context().operation()),
        parser.collation());
  }

  /** Returns no test: {@code $regex} reads the options. */
  static ValueMatcher options(Value argument, Doc siblings, FilterParser parser) {
    if (!siblings.has("$regex")) {
      throw LeafOperators.bad("$options needs a $regex");
    }
    return null;
  }
}
