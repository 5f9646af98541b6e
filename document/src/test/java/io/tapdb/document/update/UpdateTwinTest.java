// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random updates give the same bytes as the naive implementation, and are rejected when it rejects
 * them.
 */
class UpdateTwinTest {
  private static final Map<String, String> FILTERS =
      Map.of("x", "{x: {$gt: 0}}", "y", "{'y.a': {$in: [0, 1, null, 'x']}}");

  /** The updates that may count as a change although the document stays as it was. */
  private static final Pattern MAY_REWRITE =
      Pattern.compile("\\$(sort|slice)|\\$unset.*null|\\$(inc|mul).*NaN");

  private final AtomicInteger applied = new AtomicInteger();
  private final AtomicInteger refused = new AtomicInteger();

  @Test
  void oneOperatorGivesWhatTheTwinGivesOrTheSameError() {
    Seeds.forEach(
        20_000,
        random -> {
          RandomUpdates updates = new RandomUpdates(random);
          compare(updates.document(3), updates.update(1), true);
        });
    Seeds.assertCovered(applied.get(), 8_000);
    Seeds.assertCovered(refused.get(), 2_000);
  }

  @Test
  @Tag("full")
  void manyOperatorsGiveWhatTheTwinGives() {
    Seeds.forEach(
        30_000,
        random -> {
          RandomUpdates updates = new RandomUpdates(random);
          compare(updates.document(4), updates.update(4), false);
        });
    Seeds.assertCovered(applied.get(), 8_000);
    Seeds.assertCovered(refused.get(), 8_000);
  }

  @Test
  @Tag("full")
  void positionalOperatorsGiveWhatTheTwinGives() {
    Map<String, Predicate<Doc>> filters = new HashMap<>();
    FILTERS.forEach(
        (name, filter) -> filters.put(name, TinyLanguage.INSTANCE.filter(Updates.doc(filter))));
    Seeds.forEach(
        40_000,
        random -> {
          RandomUpdates updates = new RandomUpdates(random);
          Doc before = updates.documentOfArrays(4);
          NaivePaths paths = new NaivePaths(filters, random.nextInt(-1, 3));
          compare(before, updates.positionalUpdate(3), false, paths);
        });
    Seeds.assertCovered(applied.get(), 8_000);
    Seeds.assertCovered(refused.get(), 8_000);
  }

  private void compare(Doc before, Doc update, boolean compareCodes) {
    compare(before, update, compareCodes, new NaivePaths(Map.of(), -1));
  }

  /** Only the filters that the update uses, since unused ones are an error. */
  private static String[] usedFilters(Doc update) {
    String text = update.toString();
    return FILTERS.keySet().stream()
        .filter(name -> text.contains("$[" + name + "]"))
        .map(FILTERS::get)
        .toArray(String[]::new);
  }

  private void compare(Doc before, Doc update, boolean compareCodes, NaivePaths paths) {
    if (update.isEmpty()) {
      return;
    }
    Doc expected = null;
    int refusal = 0;
    try {
      expected = NaiveUpdate.apply(before, NaiveUpdate.toBson(update), paths);
    } catch (NaiveUpdate.Refused e) {
      refusal = e.code;
    }
    Doc actual;
    try {
      actual =
          Updates.parse(Value.of(update), usedFilters(update))
              .apply(before, Updates.CONTEXT.matching(paths.matchedIndex()));
    } catch (TapdbException e) {
      refused.incrementAndGet();
      if (isRenameOntoItself(e)) {
        return;
      }
      assertThat(expected).as("%s %s: %s", before, update, e).isNull();
      if (compareCodes) {
        assertThat(e.code().code()).as("%s %s: %s", before, update, e).isEqualTo(refusal);
      }
      return;
    }
    applied.incrementAndGet();
    assertThat(expected).as("refused: %s %s", before, update).isNotNull();
    assertThat(actual.toString()).as("%s %s", before, update).isEqualTo(expected.toString());
    assertThat(actual.sameBytes(expected)).as("%s %s", before, update).isTrue();
    if (!MAY_REWRITE.matcher(update + " " + before).find()) {
      assertThat(actual == before).as("says unchanged").isEqualTo(actual.sameBytes(before));
    }
    assertThat(BsonCheck.problem(actual.bytes(), actual.offset(), actual.length(), 100)).isNull();
  }

  /** The naive implementation reports these as conflicts, with another code. */
  private static boolean isRenameOntoItself(TapdbException e) {
    return e.getMessage().contains("must differ") || e.getMessage().contains("on the same path");
  }
}
