// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Draws recipes from the rules in {@code overload/requests.txt}. A rule is a name in capitals with
 * its alternatives: words after a colon, or indented lines. In an alternative, {@code NAME} stands
 * for a draw of that rule, {@code &NAME} for the same draw throughout the recipe, and {@code 1~500}
 * for a number in that range. Deep in a recipe, rules with lines take their first alternative, so
 * that must not lead back to them.
 */
final class Grammar {
  static final Grammar REQUESTS = load("/overload/requests.txt");

  private static final Pattern PLACEHOLDER =
      Pattern.compile("(?<!\\$\\$)(&?)(?<![A-Z_])([A-Z][A-Z_]+)\\b|(\\d+)~(\\d+)");
  private static final int MAX_DEPTH = 7;
  private static final int MAX_RECIPE_LENGTH = 900;

  private record Rule(List<String> alternatives, boolean hasLines) {}

  /** A recipe with the commands that it stands for. */
  record Drawn(Recipe recipe, List<Doc> commands) {}

  private final Map<String, Rule> rules = new LinkedHashMap<>();

  private Grammar(List<String> lines) {
    Rule last = null;
    for (String line : lines) {
      if (line.startsWith(" ")) {
        last.alternatives().add(line.strip());
      } else if (!line.isEmpty() && !line.startsWith("//")) {
        List<String> words = List.of(line.split(":? ", -1));
        last = new Rule(new ArrayList<>(words.subList(1, words.size())), words.size() == 1);
        if (rules.put(words.getFirst(), last) != null) {
          throw new IllegalArgumentException("two rules are named " + words.getFirst());
        }
      }
    }
  }

  private static Grammar load(String resource) {
    try (InputStream text = Grammar.class.getResourceAsStream(resource)) {
      return new Grammar(new String(text.readAllBytes(), UTF_8).lines().toList());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Draws until the recipe is short, and its commands have at most that many characters. */
  Drawn draw(String rule, RandomGenerator random, int maxLength) {
    while (true) {
      Recipe recipe = new Recipe(new Drawing(random).of(rule, 0));
      try {
        if (recipe.text().length() <= MAX_RECIPE_LENGTH) {
          return new Drawn(recipe, recipe.commands(maxLength));
        }
      } catch (Recipe.TooLong tooLong) {
        // the next draw may be shorter
      } catch (RuntimeException malformed) {
        throw new IllegalStateException("the grammar has a mistake: " + recipe, malformed);
      }
    }
  }

  /** The alternatives of all rules that a draw of these can use, by the names of their rules. */
  Map<String, List<String>> reachableFrom(String... names) {
    Map<String, List<String>> reached = new HashMap<>();
    List<String> open = new ArrayList<>(List.of(names));
    while (!open.isEmpty()) {
      String name = open.removeLast();
      if (rules.containsKey(name) && reached.put(name, rules.get(name).alternatives()) == null) {
        PLACEHOLDER
            .matcher(String.join(" ", reached.get(name)))
            .results()
            .forEach(found -> open.add(found.group(2)));
      }
    }
    return reached;
  }

  List<String> names() {
    return List.copyOf(rules.keySet());
  }

  /** The making of one recipe. */
  private final class Drawing {
    private final RandomGenerator random;
    private final Map<String, String> bound = new HashMap<>();

    Drawing(RandomGenerator random) {
      this.random = random;
    }

    String of(String name, int depth) {
      Rule rule = rules.get(name);
      boolean ends = rule.hasLines() && depth > MAX_DEPTH;
      String chosen =
          rule.alternatives().get(ends ? 0 : random.nextInt(rule.alternatives().size()));
      int below = rule.hasLines() ? depth + 1 : depth;
      return PLACEHOLDER
          .matcher(chosen)
          .replaceAll(found -> Matcher.quoteReplacement(filled(found, below)));
    }

    private String filled(MatchResult placeholder, int depth) {
      String name = placeholder.group(2);
      if (name == null) {
        return Long.toString(
            number(Long.parseLong(placeholder.group(3)), Long.parseLong(placeholder.group(4))));
      }
      if (!rules.containsKey(name)) {
        return placeholder.group();
      }
      if (placeholder.group(1).isEmpty()) {
        return of(name, depth);
      }
      if (!bound.containsKey(name)) {
        bound.put(name, of(name, depth));
      }
      return bound.get(name);
    }

    /** Every order of magnitude occurs, the higher ones more often. */
    private long number(long min, long max) {
      double share = Math.sqrt(random.nextDouble());
      return Math.min(max, min - 1 + (long) StrictMath.pow(max - min + 2.0, share));
    }
  }
}
