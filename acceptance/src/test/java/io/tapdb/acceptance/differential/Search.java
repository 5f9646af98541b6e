// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import io.tapdb.acceptance.Grammar;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bson.BsonDocument;

/** Compares the scripts of seeds, and keeps shrunk examples of each kind of difference. */
final class Search {
  static final Grammar SCRIPTS = Grammar.load("/differential/scripts.txt", 10);

  private static final int MAX_SHRINK_ATTEMPTS = 500;
  private static final int EXAMPLES_PER_KIND = 10;

  private final Comparison comparison;
  private final Map<String, Integer> verdicts = new TreeMap<>();
  private final Map<String, List<String>> examplesByKind = new TreeMap<>();

  Search(Comparison comparison) {
    this.comparison = comparison;
  }

  static List<BsonDocument> script(String rule, long seed) {
    return Values.parseAll(SCRIPTS.draw(rule, Seeds.random(seed)));
  }

  void compare(String rule, long seed) {
    try {
      comparison
          .differences(script(rule, seed), verdict -> verdicts.merge(verdict, 1, Integer::sum))
          .stream()
          // the others mostly have the same cause, and shrinking is slow
          .findFirst()
          .ifPresent(found -> keep(found, seed));
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError("failed with -Dseed=" + seed + " after\n" + report(), failure);
    }
  }

  private void keep(Replies found, long seed) {
    String kind = found.kind();
    List<String> examples = examplesByKind.computeIfAbsent(kind, unused -> new ArrayList<>());
    if (examples.size() < EXAMPLES_PER_KIND) {
      List<BsonDocument> min =
          Shrinker.shrink(
              found.script(),
              MAX_SHRINK_ATTEMPTS,
              part -> comparison.differenceAtEnd(part, kind).isPresent());
      examples.add(
          kind
              + ", with -Dseed="
              + seed
              + "\n"
              + comparison.differenceAtEnd(min, kind).orElse(found));
      // the report of a long search comes late
      System.out.println(examples.getLast());
    }
  }

  boolean hasFound() {
    return !examplesByKind.isEmpty();
  }

  /** How many commands were judged in which way, and the examples. */
  String report() {
    return examplesByKind.values().stream()
        .flatMap(List::stream)
        .collect(Collectors.joining("\n", verdicts + "\n", ""));
  }
}
