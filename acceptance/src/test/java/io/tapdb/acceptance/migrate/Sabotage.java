// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import io.tapdb.acceptance.migrate.History.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * A difference to plant at the target, in a collection that no history touches.
 *
 * @param mayBeMended whether it is one of definitions, which a move keeps aligned
 */
record Sabotage(String name, Specimen victim, Step step, boolean mayBeMended) {
  /** Draws one for a collection that is made by {@link #preparation}. */
  static Sabotage draw(Specimen victim) {
    Values values = victim.values();
    String extra = victim.insert(List.of(victim.document("_id: 'planted'")));
    String delete = victim.command("delete", "deletes: [{q: {n: 0}, limit: 0}]");
    Specimen stray = new Specimen(victim.database(), victim.name() + "s", victim.kind(), values);
    String index = victim.command("dropIndexes", "index: 'marked'");
    return switch (values.below(6)) {
      case 0 -> new Sabotage("an extra document", victim, Step.of(extra), false);
      case 1 -> new Sabotage("a missing document", victim, Step.of(delete), false);
      case 2 -> new Sabotage("another type", victim, Step.of(delete, mark(victim, "1.0")), false);
      case 3 ->
          new Sabotage(
              "a twin", victim, Step.of(victim.isSeries() ? mark(victim, "1") : extra), false);
      case 4 -> new Sabotage("a missing index", victim, Step.of(index), true);
      default -> new Sabotage("a stray collection", stray, Step.of(stray.insert(1)), true);
    };
  }

  /** The steps that make the collection at the origin. */
  static List<Step> preparation(Specimen victim) {
    List<String> commands = new ArrayList<>(victim.creation(20));
    commands.add(mark(victim, "1"));
    commands.add(victim.command("createIndexes", "indexes: [{name: 'marked', key: {k: 1}}]"));
    return commands.stream().map(Step::of).toList();
  }

  private static String mark(Specimen victim, String value) {
    String date = Values.date(victim.values().has(Oddity.FAR_DATES) ? -Values.EPOCH * 2 : 0);
    return victim.insert(List.of("{_id: 'mark', n: 0, g: 0, t: " + date + ", v: " + value + "}"));
  }
}
