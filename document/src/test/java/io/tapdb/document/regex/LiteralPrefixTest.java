// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LiteralPrefixTest {
  private static final List<String> STARTS = List.of("^", "^", "^", "\\A", "", "(?m)^", " ^");
  private static final List<String> ITEMS =
      List.of(
          "a",
          "a",
          "a",
          "b",
          "b",
          "😀",
          " ",
          "\n",
          "#",
          "|",
          "\\|",
          "\\Q",
          "\\E",
          "\\Qa|\\E",
          "*",
          "+",
          "?",
          "{0}",
          "{2}",
          "{0,1}",
          ".",
          ".*",
          "$",
          "^",
          "\\A",
          "\\G",
          "\\K",
          "\\b",
          "\\n",
          "\\x61",
          "\\141",
          "\\ud83d",
          "\\ude00",
          "[|a]",
          "[]|(]",
          "(a|b)",
          "(",
          ")",
          "(?#|)",
          "(?i)",
          "(?x)",
          "(?s)",
          "(?<=a)",
          "(?!b)",
          "(*F)");
  private static final List<String> CHARACTERS =
      List.of("a", "a", "b", "A", "😀", " ", "\n", "|", "?");
  private static final List<String> OPTIONS = List.of("", "", "", "x", "x", "m", "s", "i");

  private static RegexProgram program(String pattern, String options) {
    return RegexProgram.of(pattern, options, Operation.UNSTOPPABLE);
  }

  private static void check(String pattern, String options, String prefix, boolean complete) {
    RegexProgram program = program(pattern, options);
    assertThat(program.literalPrefix()).as(pattern).isEqualTo(prefix);
    assertThat(program.isPrefixOnly()).as(pattern).isEqualTo(complete);
  }

  @Test
  void everySpellingOfATextIsACompletePrefix() {
    for (String pattern :
        List.of(
            "^a\\|c",
            "\\Aa\\|c",
            "^\\Qa|c\\E",
            "^\\Qa|c",
            "^\\Qa\\E\\Q\\E\\Q|\\Ec",
            "^\\x61\\x{7c}c",
            "^a(?#|)\\|c",
            "(?s)^a\\|c",
            "(?x) ^a \\| c",
            "^a\\|c.*",
            "^a\\|c.*?")) {
      check(pattern, "", "a|c", true);
    }
    check("^" + Pattern.quote("a\\Eb"), "", "a\\Eb", true);
    check("^é\\n\\t\\-\\.", "", "é\n\t-.", true);
    check("^a b # c|d\n\\ \\Q e\\E", "x", "ab  e", true);
    check("\\Aabc", "m", "abc", true);
  }

  @Test
  void aPrefixEndsBeforeWhatMayVary() {
    for (String rest :
        List.of(
            "$",
            "\\d",
            "+",
            "{2}",
            "c*",
            "c?",
            "c{0,2}",
            "c\\Q\\E*",
            "\\Qc\\E?",
            "c(?#)*",
            "c\\K*",
            "😀?",
            "(x|y)",
            "[|]",
            ".",
            ".+",
            ".*c",
            ".*$",
            "(?i)c",
            "\\ud83d")) {
      check("^ab" + rest, "", "ab", false);
    }
    check("^abc #\n *", "x", "ab", false);
  }

  @Test
  void somePatternsHaveNone() {
    for (String none :
        List.of("abc", "^a|b", "^a(b)|c", "^a\\\\|b", "^a[(]|b", "(^a)", "^.a", "^?a", "(?m)^a")) {
      check(none, "", "", false);
    }
    check("^abc", "i", "", false);
    check("^abc", "m", "", false);
  }

  @Test
  void everyMatchHasThePrefixAndACompleteOneSuffices() {
    Seeds.forEach(
        5000,
        random -> {
          String pattern = some(STARTS, 1, random) + some(ITEMS, random.nextInt(6), random);
          String options = some(OPTIONS, 1, random);
          RegexProgram program;
          try {
            program = program(pattern, options);
          } catch (TapdbException invalid) {
            return;
          }
          for (int i = 0; i < 20; i++) {
            checkText(program, random);
          }
        });
  }

  private static void checkText(RegexProgram program, RandomGenerator random) {
    String prefix = program.literalPrefix();
    int kept = random.nextInt(prefix.codePointCount(0, prefix.length()) + 1);
    String text =
        prefix.substring(0, prefix.offsetByCodePoints(0, kept))
            + some(CHARACTERS, random.nextInt(4), random);
    String options = program.options();
    String java = PcreTranslator.toJava(program.pattern(), options, false).java();
    String flags = "(?du" + options.replace("x", "") + ")";
    boolean matches = Pattern.compile(flags + java).matcher(text).find();
    String what = "/" + program.pattern() + "/" + options + " in '" + text + "'";
    assertThat(program.find(Value.of(text))).as(what).isEqualTo(matches);
    if (matches || program.isPrefixOnly()) {
      assertThat(text.startsWith(prefix)).as(what).isEqualTo(matches);
    }
  }

  private static String some(List<String> parts, int count, RandomGenerator random) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append(parts.get(random.nextInt(parts.size())));
    }
    return text.toString();
  }
}
