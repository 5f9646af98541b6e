// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.IndexKinds;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.testkit.Seeds;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The grammar is well-formed and has all that a node knows. {@link GeneratedOverloadsTest} compares
 * the commands, which only a running node lists.
 */
class GrammarTest {
  private static final Map<String, List<String>> RULES =
      Recipe.REQUESTS.reachableFrom("SCENE", "REQUEST");

  /** All words that a request can have. */
  static Set<String> words() {
    return RULES.values().stream()
        .flatMap(List::stream)
        .flatMap(alternative -> Stream.of(alternative.split("[^\\w$]+", -1)))
        .collect(Collectors.toSet());
  }

  /** The registries are not public, and no other module has a use for them. */
  private static Collection<?> registry(String type, String name) throws Exception {
    Field field = Class.forName("io.tapdb." + type).getDeclaredField(name);
    field.setAccessible(true);
    return field.get(null) instanceof Map<?, ?> map
        ? map.keySet()
        : (Collection<?>) field.get(null);
  }

  @ParameterizedTest
  @CsvSource({
    "document.aggregate.Stages, BY_NAME",
    "document.aggregate.ReportStage, BY_NAME",
    "document.aggregate.Accumulators, BY_NAME",
    "document.expression.Operators, BY_NAME",
    "document.filter.LeafOperators, BY_NAME",
    "document.filter.TopLevelOperators, BY_NAME",
    "document.update.Operators, BY_NAME"
  })
  void everyStageAndOperatorOccurs(String type, String name) throws Exception {
    assertThat(words()).containsAll(registry(type, name).stream().map(String::valueOf).toList());
  }

  @Test
  void everyKindOfIndexOccurs() throws Exception {
    List<IndexKind> kinds =
        Stream.concat(
                RULES.get("INDEX").stream().map(index -> index.replaceAll("key: .(.*?)}.*", "$1")),
                RULES.get("TEXT_KEY").stream())
            .filter(key -> !key.contains("PATH") && !key.contains("~"))
            .map(
                key ->
                    IndexKinds.of(Json.parse(new Recipe("<list 1|{" + key + "}>").expanded(999))))
            .toList();
    assertThat(registry("engine.catalog.IndexKinds", "ALL")).allMatch(kinds::contains);
  }

  /** A URI or a path has a slash, and a bare address a colon. */
  @Test
  void noRequestNamesAHostOrAPath() {
    assertThat(RULES.values().stream().flatMap(List::stream))
        .noneMatch(each -> each.replaceAll("timezone: '[\\w/]+'", "").contains("/"))
        .noneMatch(each -> each.matches(".*'[\\w.-]+:\\w+'.*"));
  }

  @Test
  void everyRuleIsUsed() {
    assertThat(RULES.keySet()).containsAll(Recipe.REQUESTS.names());
  }

  @Test
  void aSeedAlwaysGivesTheSameWellFormedCommands() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(Recipe.draw("REQUEST", Seeds.random(seed), 5000).recipe())
          .isEqualTo(Recipe.draw("REQUEST", Seeds.random(seed), 5000).recipe());
    }
  }

  @Test
  void repetitionsAreExpandedFromTheInside() {
    Recipe recipe = new Recipe("<list 2|f#: [<list 2|#+>]> <text 3|x> <nest 2|a|b|{d#: @}>");
    assertThat(recipe.expanded(100)).isEqualTo("f0: [1, 2], f1: [1, 2] xxx {d1: {d0: a|b}}");
    assertThatThrownBy(() -> new Recipe("<nest 99|x|@@>").expanded(100))
        .isInstanceOf(Recipe.TooLong.class);
  }
}
