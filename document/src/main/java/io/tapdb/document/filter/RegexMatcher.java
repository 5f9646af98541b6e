// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.regex.RegexProgram;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code $regex}: matches strings that contain the pattern, and values that are the same pattern.
 */
final class RegexMatcher implements ValueMatcher {
  private final RegexProgram program;
  private final Value same;

  /** Whether strings with a common prefix are neighbours, which a collation does not promise. */
  private final boolean byteOrder;

  RegexMatcher(RegexProgram program, Collation collation) {
    this.byteOrder = collation.isSimple();
    this.program = program;
    this.same = regexValue(program.pattern(), program.options());
  }

  private static Value regexValue(String pattern, String options) {
    byte[] bytes = (pattern + '\0' + options + '\0').getBytes(StandardCharsets.UTF_8);
    return Value.of(BsonTypes.REGEX, bytes, 0, bytes.length);
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    return switch (value.type()) {
      case BsonTypes.STRING, BsonTypes.SYMBOL -> program.find(value);
      case BsonTypes.REGEX -> value.sameBytes(same);
      default -> false;
    };
  }

  @Override
  public Intervals intervals() {
    return intervals(byteOrder);
  }

  @Override
  public Intervals patternIntervals() {
    return intervals(!byteOrder);
  }

  private Intervals intervals(boolean byBytes) {
    String prefix = byBytes ? program.literalPrefix() : "";
    Interval texts = prefix.isEmpty() ? TypeBracket.of(BsonTypes.STRING) : startingWith(prefix);
    return Intervals.of(List.of(texts, Interval.point(same)), byBytes && program.isPrefixOnly());
  }

  /** The pattern as it stands in a list. */
  Value asValue() {
    return same;
  }

  /** The strings that start with the prefix. */
  private static Interval startingWith(String prefix) {
    Value low = Value.of(prefix);
    byte[] next = low.bytes().clone();
    // no byte of UTF-8 text is 255, so there is no carry
    next[next.length - 2]++;
    return new Interval(low, true, Value.of(BsonTypes.STRING, next, 0, next.length), false);
  }

  @Override
  public String operator() {
    return "$regex";
  }

  @Override
  public Value argument() {
    return Value.of(program.pattern());
  }

  @Override
  public List<Value> siblingOperators() {
    return program.options().isEmpty()
        ? List.of()
        : List.of(Value.of("$options"), Value.of(program.options()));
  }
}
