// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A compiled regular expression of a user that is safe to run on any text: long matches check for
 * interrupts, and deep recursion is reported as an error. Immutable.
 */
public final class RegexProgram {
  /** Maximum length of a pattern in UTF-8 bytes, as in MongoDB. */
  private static final int MAX_BYTES = 32_764;

  private static final int WORK_PER_COMPILED_CHARACTER = 64;

  /** Enough to rule out most places, and few enough that looking for them stays linear. */
  private static final int MAX_START_CHARACTERS = 8;

  private final String pattern;
  private final String options;
  private final Operation operation;
  private final WorkMeter meter;
  private final Pattern compiled;
  private final boolean movesStart;
  private final List<Integer> skips;
  private final LiteralPrefix prefix;
  private final byte[] prefixBytes;
  private final String matchStart;

  private RegexProgram(String pattern, String options, boolean ofIndex, Operation operation) {
    this.pattern = pattern;
    this.options = options;
    this.operation = operation;
    this.meter = operation.meter();
    meter.count((long) WORK_PER_COMPILED_CHARACTER * pattern.length());
    int flags = flags(options);
    PcreTranslator.Translated translated = translate(pattern, options, ofIndex);
    this.compiled = compile(translated.java(), flags);
    this.movesStart = translated.movesStart();
    this.skips = translated.skips();
    LiteralPrefix begins = translated.prefix();
    this.prefix = begins.anchored() ? begins : LiteralPrefix.NONE;
    this.prefixBytes = prefix.text().getBytes(StandardCharsets.UTF_8);
    String start = skips.isEmpty() && !begins.anchored() ? begins.text() : "";
    this.matchStart = start.substring(0, Math.min(start.length(), MAX_START_CHARACTERS));
  }

  /**
   * Compiles a pattern.
   *
   * @param options any of the letters {@code i m s x u}
   */
  public static RegexProgram of(String pattern, String options, Operation operation) {
    return new RegexProgram(pattern, options, false, operation);
  }

  /**
   * The same pattern as all releases read it: the Turkish dotted and dotless i are cases of i, and
   * verbs are refused.
   */
  public RegexProgram forIndex() {
    return new RegexProgram(pattern, options, true, operation);
  }

  private static int flags(String options) {
    // as in PCRE, only \n ends a line, and letters beyond ASCII can match case-insensitively
    int flags = Pattern.UNIX_LINES | Pattern.UNICODE_CASE;
    for (int i = 0; i < options.length(); i++) {
      flags |=
          switch (options.charAt(i)) {
            case 'i' -> Pattern.CASE_INSENSITIVE;
            case 'm' -> Pattern.MULTILINE;
            case 's' -> Pattern.DOTALL;
            // the translation removes white space and comments
            case 'x', 'u' -> 0;
            default ->
                throw new TapdbException(
                    QueryErrorCode.REGEX_FLAG,
                    "invalid flag in regex options: " + options.charAt(i));
          };
    }
    return flags;
  }

  private static PcreTranslator.Translated translate(
      String pattern, String options, boolean ofIndex) {
    if (pattern.indexOf('\0') >= 0) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "Regular expression cannot contain an embedded null byte");
    }
    if (pattern.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new TapdbException(
          QueryErrorCode.REGEX_INVALID,
          "Regular expression is invalid: it is too long, more than " + MAX_BYTES + " bytes");
    }
    return PcreTranslator.toJava(pattern, options, ofIndex);
  }

  private static Pattern compile(String java, int flags) {
    try {
      return Pattern.compile(java, flags);
    } catch (PatternSyntaxException invalid) {
      throw new TapdbException(
          QueryErrorCode.REGEX_INVALID,
          "Regular expression is invalid: " + invalid.getDescription());
    } catch (StackOverflowError tooDeep) {
      throw new TapdbException(
          QueryErrorCode.REGEX_INVALID, "Regular expression is invalid: it is nested too deeply");
    }
  }

  public String pattern() {
    return pattern;
  }

  public String options() {
    return options;
  }

  /** The prefix of every matching string, empty when there is none. */
  public String literalPrefix() {
    return prefix.text();
  }

  /** Whether every string that starts with {@link #literalPrefix} matches. */
  public boolean isPrefixOnly() {
    return prefix.complete();
  }

  /** Whether the string or symbol contains a match. */
  public boolean find(Value text) {
    if (prefixBytes.length > 0) {
      if (!startsWithPrefix(text)) {
        return false;
      }
      if (prefix.complete()) {
        return true;
      }
    }
    InterruptibleText searched = InterruptibleText.of(text, operation);
    if (matchStart.isEmpty()) {
      return run(searched, Matches::find);
    }
    meter.step();
    int first = searched.indexOf(matchStart, 0);
    return first >= 0 && run(searched, matches -> matchesFrom(first, searched, matches));
  }

  /** Java would try the pattern at every character. */
  private boolean matchesFrom(int first, InterruptibleText text, Matches matches) {
    for (int at = first; at >= 0; at = text.indexOf(matchStart, at + 1)) {
      if (matches.beginsAt(at)) {
        return true;
      }
    }
    return false;
  }

  private boolean startsWithPrefix(Value text) {
    int start = text.offset() + 4;
    return prefixBytes.length <= text.length() - 5
        && Arrays.equals(
            text.bytes(), start, start + prefixBytes.length, prefixBytes, 0, prefixBytes.length);
  }

  /** Searches a text that is already decoded, for example to read its groups. */
  public <T> T search(String text, Function<Matches, T> search) {
    if (movesStart) {
      throw new TapdbException(
          QueryErrorCode.REGEX_INVALID,
          "Regular expression is invalid: \\K is not supported where the match position is needed");
    }
    return run(InterruptibleText.of(text, operation), search);
  }

  private <T> T run(CharSequence text, Function<Matches, T> search) {
    // the text only counts the looks of one long search
    meter.step();
    try {
      return search.apply(new Matches(compiled, text, skips));
    } catch (StackOverflowError tooDeep) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the regular expression '" + pattern + "' recurses too deeply on a text of this length");
    }
  }
}
