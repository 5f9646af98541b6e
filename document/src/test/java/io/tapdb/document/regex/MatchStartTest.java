// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Trying a pattern only where its first characters are finds what trying it everywhere does. */
class MatchStartTest {
  private static final List<String> LETTERS = List.of("a", "a", "b", "b", ".", "\n", "é", "😀");
  private static final List<String> PARTS =
      List.of(
          ("a b ab aaaaaaaa é 😀 \\. . ? * + {0,2} [ab] (b) ^ $ \\b \\A \\z | (?<=ba) (?<!^a) (?=a) (?i)"
                  + " (?#x) (*SKIP)(*F) \\Q\\E (?<=\\Ga)")
              .split(" ", -1));

  private static String drawn(List<String> from, int max, RandomGenerator random) {
    return random
        .ints(random.nextInt(max + 1), 0, from.size())
        .mapToObj(from::get)
        .collect(Collectors.joining());
  }

  @Test
  void bothSearchesAgree() {
    Seeds.forEach(
        3000,
        random -> {
          String pattern = drawn(PARTS.subList(0, 7), 2, random) + drawn(PARTS, 3, random);
          RegexProgram program;
          try {
            program =
                RegexProgram.of(pattern, random.nextBoolean() ? "" : "m", Operation.UNSTOPPABLE);
          } catch (TapdbException invalid) {
            return;
          }
          for (int i = 0; i < 10; i++) {
            String text = drawn(LETTERS.subList(0, i % 2 == 0 ? 6 : 8), 10, random);
            boolean everywhere = program.search(text, Matches::find);
            assertThat(program.find(Value.of(text)))
                .as("%s in %s", pattern, text)
                .isEqualTo(everywhere);
          }
        });
  }
}
