// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RegexProgramTest {
  private static RegexProgram program(String pattern, String options) {
    return RegexProgram.of(pattern, options, Operation.UNSTOPPABLE);
  }

  @Test
  void pcreSyntaxIsTranslated() {
    for (String[] row :
        table(
            """
            (?P<year>\\d{4})-(?P=year) | 2020-2020 | 2020-2021
            (?<my_name>a)\\k<my_name> | aa | ab
            (?<n>a)\\k{n} | aa | ab
            (?'n'a)\\k'n' | aa | ab
            ^[[:alpha:]]+$ | abc | ab1
            ^[[:^digit:]]+$ | abc | a1
            ^[[:word:]-]+$ | a-b | a b
            ^[a[]+$ | a[ | a]
            ^[]a]+$ | a] | a[
            ^[^]a]+$ | b[ | b]
            ^[a&&b]+$ | a&b | c
            \\Qa.b\\E | a.b | axb
            (*UTF8)é | é | e
            (?i)ABC | abc | abd
            (?<=a)b | ab | cb
            (?<!a)b | cb | ab
            a(?=b) | ab | ac
            \\bcat\\b | a cat | concat
            ^\\x41$ | A | B
            a{2,3}+b | aaab | ab
            """)) {
      assertThat(program(row[0], "").find(Value.of(row[1]))).as(row[0]).isTrue();
      assertThat(program(row[0], "").find(Value.of(row[2]))).as(row[0]).isFalse();
    }
  }

  /** Table rows: a pattern, a text that contains it, and one that does not. */
  private static void finds(String options, String rows) {
    for (String[] row : table(rows)) {
      RegexProgram program = program(row[0], options);
      assertThat(program.find(Value.of(row[1]))).as("/%s/ in '%s'", row[0], row[1]).isTrue();
      assertThat(program.find(Value.of(row[2]))).as("/%s/ in '%s'", row[0], row[2]).isFalse();
    }
  }

  @Test
  void malformedQuantifiersAreLiterals() {
    finds(
        "",
        """
        \\{{user}} | {{user}} | user
        ^{$ | { | x
        }x{ | }x{ | x
        ^x{y}$ | x{y} | xy
        ^x{,2}$ | x{,2} | xx
        ^x{1,2,3}$ | x{1,2,3} | xx
        ^x{2}$ | xx | x{2}
        ^x{2}+$ | xx | xxx
        """);
  }

  @Test
  void commentsAndQuotedTextAreSkipped() {
    finds(
        "",
        """
        ^x(?#one)y$ | xy | x(?#one)y
        ^xy(?#any number)*$ | xyyy | xyx
        ^xy\\E*$ | xyyy | xE
        ^xy\\Q\\E*$ | x | xQ
        ^\\Q[x*]\\E+$ | [x*]]] | [x*][x*]
        ^\\Q(?#\\E | (?# | x
        ^(?x) x y # the end | xyz | x y
        ^(?x: x y ) z | xy z | xyz
        """);
    finds(
        "x",
        """
        ^ x [ #] y $ # done | x#y | xy
        ^ x \\  y | x y | xy
        ^ (x) \\1 0 | xx0 | x0
        ^ x {2} $ | xx | x
        """);
  }

  @Test
  void classesHoldCharactersRangesAndSets() {
    finds(
        "",
        """
        ^[x[y]+$ | x[y | x]
        ^[\\w-]+$ | a-b | a.b
        ^[\\d-z]+$ | 1-z | a
        ^[a-\\d]+$ | a-1 | b
        ^[\\x41-\\x{43}]+$ | ABC | D
        ^[\\101\\b]$ | A | b
        ^[\\Qa-c]\\E]+$ | a-c] | b
        ^[^&&x]+$ | ab | a&b
        ^[[:upper:][:digit:]_]+$ | A_1 | a
        ^[[:^space:]]+$ | ab | a b
        ^[\\p{L&}]+$ | aB | 1
        [[:<:]]cat[[:>:]] | a cat | cats
        """);
  }

  @Test
  void escapesStandForWhatPcreSays() {
    finds(
        "",
        """
        ^a\\hb$ | a b | a_b
        ^a\\Hb$ | a_b | a b
        ^a\\Nb$ | a_b | ab
        a\\/b | a/b | ab
        \\x{263a} | ☺ | x
        a\\x9z | a\tz | az
        ^\\101$ | A | 1
        ^\\o{101}$ | A | 1
        ^\\u0041\\N{U+42}$ | AB | u0041
        ^(x)(y)\\g2\\g{1}$ | xyyx | xyxy
        ^(x)\\g{-1}$ | xx | x
        ^(?<a_b>x)\\g{a_b}$ | xx | x
        ^\\p{Greek}+$ | γδ | ab
        ^\\p{^L}+$ | 12 | ab
        ^\\pL+$ | ab | 12
        ^x++y | xxy | xx
        ^(?>x|xy)z | xz | xyz
        foo\\Kbar | foobar | bar
        """);
    assertThat(program("a\\Rb", "").find(Value.of("a\r\nb"))).isTrue();
    assertThat(program("a\\Z", "").find(Value.of("a\n"))).isTrue();
    assertThat(program("a\\z", "").find(Value.of("a\n"))).isFalse();
    assertThat(program("^", "m").find(Value.of(""))).isTrue();
    assertThat(program("^\\p{Lu}", "i").find(Value.of("a"))).isFalse();
    assertThat(program("^\\w$", "").find(Value.of("é"))).isFalse();
    assertThat(program("(*UCP)^\\w$", "").find(Value.of("é"))).isTrue();
  }

  @Test
  void syntaxThatJavaLacksIsRejectedByName() {
    for (String[] row :
        table(
            """
            (a(?R)?b) | (?R)
            (?<n>a)(?&n) | (?&n
            (?(1)a) | (?(1
            (?U)a | (?U)
            a(*SKIP)b | (*SKIP)
            (a(*SKIP)(*F)|b)c | (*SKIP)
            \\1(*SKIP)(*F)|(b) | a reference
            a(*SKIP)(*F)|\\Gb | \\G with
            a(*F)? | repeatable
            (*CRLF)a | (*CRLF)
            \\C | \\C
            (a)\\2 | non-existent
            \\k<n>(?<n>a) | no group 'n'
            (?<n>a)(?<n>b) | two groups
            [[:letter:]] | [:letter:]
            [z-a] | range out of order
            a) | unmatched closing parenthesis
            (?#a | missing )
            a\\ | middle of an escape
            \\x{110000} | no valid character code
            \\x{} | no valid character code
            \\N{U+} | no valid character code
            C:\\users | \\u is not
            [\\udata] | \\u is not
            \\o77} | opening brace
            \\cé | printable
            (a)\\g-x | \\g reference
            (a)\\ga1 | \\g reference
            """)) {
      assertThat(failsWith(51091, row[0], () -> program(row[0], ""))).contains(row[1]);
    }
    RegexProgram moved = program("foo\\Kbar", "");
    assertThat(failsWith(51091, "place", () -> moved.search("foobar", Matches::find)))
        .contains("\\K is not supported");
  }

  @Test
  void anyPatternIsAProgramOrRefused() {
    String signs = "ab1{}()[]*+?|^$.\\\\\\<>=!:#&-,'QEKNRPpgkxuco0 \n";
    Seeds.forEach(
        20_000,
        random -> {
          StringBuilder pattern = new StringBuilder();
          for (int i = random.nextInt(12); i >= 0; i--) {
            pattern.append(signs.charAt(random.nextInt(signs.length())));
          }
          try {
            program(pattern.toString(), random.nextBoolean() ? "x" : "").find(Value.of("ab1{}"));
          } catch (TapdbException refused) {
            assertThat(refused.code().code()).as("%s", pattern).isEqualTo(51091);
          }
        });
  }

  @Test
  @Tag("full")
  void endlessMatchesAreAborted() {
    InterruptibleText text = InterruptibleText.of("x", Operation.UNSTOPPABLE);
    failsWith(
        51156,
        "endless",
        () -> {
          while (text.charAt(0) == 'x') {
            // the calls of a search that backtracks endlessly
          }
        });
  }

  @Test
  void theMatchLimitGrowsWithTheText() {
    int length = 16 << 20;
    assertThat(InterruptibleText.maxChecks(length) * 4096L).isGreaterThan(500L * length);
    assertThat(InterruptibleText.maxChecks(Integer.MAX_VALUE)).isPositive();
  }

  @Test
  void dollarAndDotKnowOnlyTheLineFeed() {
    assertThat(program("a$", "").find(Value.of("a\n"))).isTrue();
    assertThat(program("a$", "").find(Value.of("a\r"))).isFalse();
    assertThat(program("^a.b$", "").find(Value.of("a\rb"))).isTrue();
    assertThat(program("^b", "m").find(Value.of("a\rb"))).isFalse();
    assertThat(program("a b", "x").find(Value.of("ab"))).isTrue();
    assertThat(program("a[ #]b", "x").find(Value.of("a b"))).isTrue();
  }

  private static String randomPattern(RandomGenerator random) {
    String[] parts = {"^", "a", "b", "\\.", ".", "c*", "(ab)?", "[ab]", "b+", "$", "é"};
    StringBuilder pattern = new StringBuilder(random.nextBoolean() ? "^" : "");
    for (int i = random.nextInt(5); i > 0; i--) {
      pattern.append(parts[random.nextInt(parts.length)]);
    }
    return pattern.toString();
  }

  @Test
  void theShortcutsForPrefixesChangeNothing() {
    Seeds.forEach(
        2000,
        random -> {
          String pattern = randomPattern(random);
          RegexProgram program = program(pattern, "");
          Pattern plain = Pattern.compile(pattern, Pattern.UNIX_LINES);
          for (int i = 0; i < 20; i++) {
            StringBuilder text = new StringBuilder();
            for (int j = random.nextInt(5); j > 0; j--) {
              text.append("ab.cé\n".charAt(random.nextInt(6)));
            }
            assertThat(program.find(Value.of(text.toString())))
                .as("/%s/ in '%s'", pattern, text)
                .isEqualTo(plain.matcher(text).find());
          }
        });
  }

  @Test
  void searchesGiveTheMatches() {
    assertThat(program("(\\d+)", "").<Integer>search("a12b", m -> m.find() ? m.end(1) : -1))
        .isEqualTo(3);
    assertThat(program("é", "").search("éaé", RegexProgramTest::count)).isEqualTo(2);
    assertThat(program("x*", "").search("😀", RegexProgramTest::count)).isEqualTo(2);
  }

  private static int count(Matches matches) {
    int count = 0;
    while (matches.find()) {
      count++;
    }
    return count;
  }

  @Test
  void patternsHaveAGreatestLength() {
    assertThat(program("c".repeat(32_764), "").find(Value.of("c".repeat(40_000)))).isTrue();
    failsWith(51091, "a byte more", () -> program("c".repeat(32_765), ""));
    failsWith(51091, "bytes, not characters", () -> program("é".repeat(16_383), ""));
    assertThat(failsWith(51091, "stars", () -> program("a" + "*".repeat(2_000_000), "")))
        .contains("too long");
  }

  @Test
  void anItemHasOneQuantifier() {
    for (String twice : new String[] {"a**", "x{2}{2}", "a+*", "a*+?", "a*(?#b)*", "a*\\Q\\E*"}) {
      assertThat(failsWith(51091, twice, () -> program(twice, ""))).contains("repeatable item");
    }
    finds(
        "x",
        """
        ^a* ? b | aab | ac
        ^(a*)*b | aab | ac
        ^a*(?#all)+ b | aab | ac
        """);
    assertThat(program("a* +a", "x").find(Value.of("aaa"))).isFalse();
  }

  @Test
  void probesLeaveQuantifiersWhereTheyAre() {
    failsWith(51091, "after options", () -> program("^(?i)+a", ""));
    finds("", "a.[[:<:]]? | ab c | abc");
  }

  @Test
  void aLongPatternDoesNotStartWithItsLiteral() {
    String literal = "a".repeat(3000);
    assertThat(PcreTranslator.toJava("(?s)" + literal, "", false).java()).startsWith("(?s)(?=)");
    assertThat(program(literal, "").find(Value.of("b" + literal))).isTrue();
    assertThat(program(literal, "").find(Value.of("b".repeat(3001)))).isFalse();
  }

  @Test
  void malformedPatternsAreRefused() {
    failsWith(51091, "open", () -> program("(a", ""));
    failsWith(51091, "class", () -> program("[a", ""));
    failsWith(51091, "nothing to repeat", () -> program("*a", ""));
    failsWith(51108, "option", () -> program("a", "g"));
    failsWith(51091, "deep", () -> program("(".repeat(20_000) + ")".repeat(20_000), ""));
  }

  @Test
  void turkishLettersAreNoCasesOfI() {
    finds(
        "i",
        """
        ^izmir | IZMIR | İzmir
        ^ı+$ | ıı | ıI
        """);
  }

  @Test
  void anAlternativeCanSkipWhatItHasMatched() {
    finds(
        "",
        """
        <[^>]*>(*SKIP)(*FAIL)|cat | <cat> cat | <a cat>
        (x).(*SKIP)(*F)|(a)\\2 | xaaa | xaa
        a(?:b(*F)|c) | ac | ab
        """);
    RegexProgram program = program("x.(*SKIP)(*F)|(a)b", "");
    assertThat(program.search("xab ab", Matches::groupCount)).isEqualTo(1);
    assertThat(program.<Integer>search("xab ab", m -> m.find() ? m.end(1) : -1)).isEqualTo(5);
    failsWith(51091, "in a partial index", program::forIndex);
  }
}
