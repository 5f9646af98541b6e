// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Translates patterns from PCRE's syntax to that of {@link java.util.regex.Pattern}, item by item.
 * White space and comments of extended patterns are removed. Syntax without a Java equivalent is
 * rejected with an error that names it.
 */
final class PcreTranslator {
  /**
   * A translated pattern.
   *
   * @param movesStart whether {@code \K} resets the start of matches, which Java does not support;
   *     without it the pattern matches the same strings
   * @param skips the groups that stand for {@code (*SKIP)(*FAIL)}: a match with one is left out
   * @param prefix what every match begins with
   */
  record Translated(String java, boolean movesStart, List<Integer> skips, LiteralPrefix prefix) {}

  private static final Pattern COUNT = Pattern.compile("\\{[0-9]+(?:,[0-9]*)?\\}");
  private static final String SPACES = " \t\n\u000b\f\r\u0085\u200e\u200f\u2028\u2029";

  /** At the end of an alternative. White space makes no difference next to a failure. */
  private static final Pattern SKIP_AND_FAIL =
      Pattern.compile("\\(\\*SKIP\\)\\s*\\((?:\\*F|\\*FAIL|\\?!)\\)\\s*(?=\\||\\z)");

  /** As in PCRE. */
  private static final int MAX_DEPTH = 250;

  private static final int LONG_PATTERN = 2048;

  private final PatternReader text;
  private final boolean foldsTurkish;
  private final boolean takesVerbs;
  private final PcreCharacterClasses sets;
  private final PcreReferences references;
  private final StringBuilder java = new StringBuilder();
  private final Probes probes = new Probes(java);
  private final LiteralPrefix.Builder prefix = new LiteralPrefix.Builder();

  /** For each open group, whether the extended option was set before it. */
  private final Deque<Boolean> open = new ArrayDeque<>();

  private boolean extended;
  private boolean hasLines;
  private boolean mayIgnoreCase;
  private boolean movesStart;
  private boolean anchorsAtSearch;

  /** Java prepares the search for a literal that starts a pattern in up to quadratic time. */
  private boolean mayStartLongLiteral;

  /** 0 after an item, 1 after its quantifier, 2 after the greediness modifier of the quantifier. */
  private int quantifiers;

  private PcreTranslator(String pattern, String options, boolean ofIndex) {
    this.text = new PatternReader(pattern);
    this.sets = new PcreCharacterClasses(text);
    this.references = new PcreReferences(text);
    this.extended = options.indexOf('x') >= 0;
    this.hasLines = options.indexOf('m') >= 0;
    this.mayIgnoreCase = options.indexOf('i') >= 0;
    boolean isLong = pattern.length() > LONG_PATTERN;
    // keeping those letters apart takes groups, each of which costs stack in a search
    this.foldsTurkish = ofIndex || isLong;
    this.takesVerbs = !ofIndex;
    this.mayStartLongLiteral = isLong;
  }

  /**
   * Translates a pattern.
   *
   * @param options the options given separately, of which only {@code x} is applied here
   * @param ofIndex see {@link RegexProgram#forIndex}
   */
  static Translated toJava(String pattern, String options, boolean ofIndex) {
    return new PcreTranslator(pattern, options, ofIndex).rewritten();
  }

  private Translated rewritten() {
    while (!text.isAt("(*F") && text.take("(*")) {
      settings(text.upTo(')'));
    }
    while (text.hasMore()) {
      next();
    }
    references.check();
    if (anchorsAtSearch && !references.marks().isEmpty()) {
      throw text.unsupported("\\G with (*SKIP)");
    }
    LiteralPrefix start = prefix.build();
    // a search that leaps to the prefix would move the place of \G
    boolean isOfUse = start.anchored() || !anchorsAtSearch;
    return new Translated(
        java.toString(), movesStart, references.marks(), isOfUse ? start : LiteralPrefix.NONE);
  }

  /** An option setting for the whole pattern, at its start. */
  private void settings(String name) {
    String known = name == null ? "" : name.replaceFirst("=.*", "");
    switch (known) {
      case "UTF", "UTF8", "LF", "BSR_UNICODE" -> {}
      case "NO_START_OPT", "NO_AUTO_POSSESS", "NO_DOTSTAR_ANCHOR", "NO_JIT" -> {}
      case "LIMIT_MATCH", "LIMIT_DEPTH", "LIMIT_RECURSION", "LIMIT_HEAP" -> {}
      case "UCP" -> java.append("(?U)");
      case "ANY", "ANYCRLF" -> java.append("(?-d)");
      default -> throw text.unsupported("(*" + known + ")");
    }
  }

  private void next() {
    char c = text.peek();
    if (extended && SPACES.indexOf(c) >= 0) {
      text.skip(1);
    } else if (extended && c == '#') {
      while (text.hasMore() && text.peek() != '\n') {
        text.skip(1);
      }
    } else if (text.take("(?#")) {
      if (text.upTo(')') == null) {
        throw text.invalid("missing ) after (?# comment");
      }
    } else if (!text.take("\\E") && !text.take("\\Q\\E") && !quantifier()) {
      quantifiers = 0;
      item(c);
    }
  }

  private boolean quantifier() {
    int length = "*+?".indexOf(text.peek()) >= 0 ? 1 : text.lengthOf(COUNT);
    if (length == 0) {
      return false;
    }
    boolean tellsGreed = quantifiers == 1 && (text.peek() == '?' || text.peek() == '+');
    if (quantifiers > 0 && !tellsGreed) {
      throw text.invalid("quantifier does not follow a repeatable item");
    }
    if (quantifiers == 0) {
      boolean allowsNone = text.peek() != '+' && (length == 1 || text.peek(1) == '0');
      probes.quantifier(allowsNone);
      prefix.quantifier(text.peek(), allowsNone);
    }
    for (int i = 0; i < length; i++) {
      java.append(text.peek(i));
    }
    text.skip(length);
    quantifiers++;
    return true;
  }

  private void item(char c) {
    switch (c) {
      case '(' -> group();
      case ')' -> close();
      case '|' -> {
        text.skip(1);
        probes.alternative();
        if (open.isEmpty()) {
          prefix.alternative();
        }
      }
      default -> {
        if (mayStartLongLiteral && c != '^') {
          probes.add();
        }
        mayStartLongLiteral = false;
        // as in PCRE, the start or end of a word is two items, and a quantifier repeats the second
        if (text.isAt("[[:<:]]") || text.isAt("[[:>:]]")) {
          java.append("\\b");
        }
        int start = java.length();
        atom(c);
        probes.item(start);
      }
    }
  }

  private void atom(char c) {
    switch (c) {
      case '\\' -> {
        text.skip(1);
        escape();
      }
      case '[' -> {
        prefix.other();
        if (text.take("[[:<:]]")) {
          java.append("(?=\\w)");
        } else if (text.take("[[:>:]]")) {
          java.append("(?<=\\w)");
        } else {
          sets.characterClass(java);
        }
      }
      case '^', '$', '.' -> {
        text.skip(1);
        if (c == '.') {
          prefix.dot();
        } else if (c == '^' && !hasLines) {
          prefix.anchor();
        } else {
          prefix.other();
        }
        // an empty text has a first line too
        java.append(c == '^' && hasLines ? "(?>^|\\A)" : String.valueOf(c));
      }
      default -> literal(text.nextCodePoint());
    }
  }

  /** Java takes the Turkish dotted and dotless i for cases of i, unless it folds only ASCII. */
  private void literal(int codePoint) {
    if (mayIgnoreCase) {
      prefix.other();
    } else {
      prefix.literal(codePoint);
    }
    if (mayIgnoreCase && !foldsTurkish && "iIİı".indexOf(codePoint) >= 0) {
      java.append("(?-u:").appendCodePoint(codePoint).append(')');
    } else {
      PcreCharacterClasses.literal(codePoint, java);
    }
  }

  private void escape() {
    char c = text.peek();
    if (text.take("Q")) {
      while (text.hasMore() && !text.take("\\E")) {
        literal(text.nextCodePoint());
      }
    } else if (text.take("K")) {
      movesStart = true;
    } else if (text.take("A")) {
      prefix.anchor();
      java.append("\\A");
    } else if (text.take("R")) {
      prefix.other();
      java.append("(?>\\R)");
    } else if (references.readEscapedReference(java)) {
      prefix.other();
    } else {
      other(c);
    }
  }

  private void other(char c) {
    int character = text.escapedCharacter();
    if (character >= 0) {
      literal(character);
      return;
    }
    prefix.other();
    String set = sets.escapedSet();
    if (set != null) {
      // the case-insensitive option does not apply to properties such as \p{Lu}
      java.append(set.startsWith("\\p{L") ? "(?-i:" + set + ")" : set);
    } else if (text.take("N")) {
      java.append("[^\\n]");
    } else if ("ZzbBGX".indexOf(c) >= 0) {
      anchorsAtSearch |= c == 'G';
      text.skip(1);
      java.append('\\').append(c);
    } else {
      throw text.unsupported("\\" + c);
    }
  }

  private void group() {
    if (text.isAt("(*")) {
      prefix.other();
      verb();
      return;
    }
    int start = java.length();
    int depth = open.size();
    if (references.readNamedReference(java)) {
      prefix.other();
      probes.item(start);
    } else if (references.readGroupStart(java) || opensPlainly()) {
      open.push(extended);
    } else {
      options();
    }
    if (open.size() > MAX_DEPTH) {
      throw text.invalid("parentheses are too deeply nested; the limit is " + MAX_DEPTH);
    }
    if (open.size() > depth) {
      prefix.other();
      probes.opened(start);
    }
  }

  private void verb() {
    int start = java.length();
    int skipping = takesVerbs && open.isEmpty() ? text.lengthOf(SKIP_AND_FAIL) : 0;
    if (skipping > 0) {
      text.skip(skipping);
      references.mark(java);
      probes.add();
    } else if (takesVerbs && (text.take("(*F)") || text.take("(*FAIL)"))) {
      java.append("(?!)");
      probes.item(start);
      quantifiers = 2;
    } else {
      String verb = text.upTo(')');
      throw text.unsupported(verb == null ? "(*" : verb + ")");
    }
  }

  private boolean opensPlainly() {
    for (String opening : new String[] {"(?:", "(?=", "(?!", "(?<=", "(?<!", "(?>"}) {
      if (text.take(opening)) {
        java.append(opening);
        return true;
      }
    }
    return false;
  }

  /** Reads {@code (?i-s)}, which applies to the rest of the enclosing group, or {@code (?i-s:}. */
  private void options() {
    int length = 2;
    while (text.peek(length) == '-' || Character.isLetter(text.peek(length))) {
      length++;
    }
    char end = text.peek(length);
    StringBuilder letters = new StringBuilder();
    boolean on = true;
    boolean known = text.isAt("(?") && (end == ')' || end == ':');
    boolean ignores = extended;
    for (int i = 2; i < length && known; i++) {
      char letter = text.peek(i);
      known = "imsx-".indexOf(letter) >= 0;
      on &= letter != '-';
      if (letter == 'x') {
        ignores = on;
      } else {
        letters.append(letter);
        hasLines |= letter == 'm';
        mayIgnoreCase |= letter == 'i';
      }
    }
    if (!known) {
      throw text.unsupported(text.start());
    }
    text.skip(length + 1);
    boolean before = extended;
    extended = ignores;
    java.append("(?").append(letters).append(end);
    if (end == ':') {
      open.push(before);
    } else {
      probes.setting();
    }
  }

  private void close() {
    if (open.isEmpty()) {
      throw text.invalid("unmatched closing parenthesis");
    }
    text.skip(1);
    probes.close();
    extended = open.pop();
  }
}
