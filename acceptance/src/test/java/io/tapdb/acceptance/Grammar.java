// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws texts from a file of rules. A rule is a name in capitals with its alternatives: words after
 * a colon, or indented lines. Deep in a text, rules with lines take their first alternative, so
 * that must not lead back to them. An alternative can contain:
 *
 * <pre>{@code
 * NAME        a draw of that rule
 * &NAME       the same draw throughout the text
 * NAME?       a draw in one of three cases, else nothing
 * NAME*3      three draws, separated by commas; NAME*0~3 for up to three
 * 1~500       a number in that range
 * }</pre>
 */
public final class Grammar {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "(?<!\\$\\$)(?<same>&?)(?<![A-Z_])(?<name>[A-Z][A-Z_]+)\\b"
              + "(?:(?<optional>\\?)|\\*(?<count>\\d+(?:~\\d+)?))?|\\d+~\\d+");

  private record Rule(List<String> alternatives, boolean hasLines) {}

  private final Map<String, Rule> rules = new LinkedHashMap<>();
  private final int maxDepth;

  private Grammar(List<String> lines, int maxDepth) {
    this.maxDepth = maxDepth;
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

  /** Reads rules that choose freely until they are nested so deep. */
  public static Grammar load(String resource, int maxDepth) {
    try (InputStream text = Grammar.class.getResourceAsStream(resource)) {
      return new Grammar(new String(text.readAllBytes(), UTF_8).lines().toList(), maxDepth);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  public String draw(String rule, RandomGenerator random) {
    return new Drawing(random).of(rule, 0);
  }

  /** The alternatives of all rules that a draw of these can use, by the names of their rules. */
  public Map<String, List<String>> reachableFrom(String... names) {
    Map<String, List<String>> reached = new HashMap<>();
    List<String> open = new ArrayList<>(List.of(names));
    while (!open.isEmpty()) {
      String name = open.removeLast();
      if (rules.containsKey(name) && reached.put(name, rules.get(name).alternatives()) == null) {
        PLACEHOLDER
            .matcher(String.join(" ", reached.get(name)))
            .results()
            .forEach(found -> open.add(found.group("name")));
      }
    }
    return reached;
  }

  public List<String> names() {
    return List.copyOf(rules.keySet());
  }

  /** The making of one text. */
  private final class Drawing {
    private final RandomGenerator random;
    private final Map<String, String> bound = new HashMap<>();

    Drawing(RandomGenerator random) {
      this.random = random;
    }

    String of(String name, int depth) {
      Rule rule = rules.get(name);
      boolean ends = rule.hasLines() && depth > maxDepth;
      String chosen =
          rule.alternatives().get(ends ? 0 : random.nextInt(rule.alternatives().size()));
      int below = rule.hasLines() ? depth + 1 : depth;
      return PLACEHOLDER
          .matcher(chosen)
          .replaceAll(found -> Matcher.quoteReplacement(filled(found, below)));
    }

    private String filled(MatchResult placeholder, int depth) {
      String name = placeholder.group("name");
      if (name == null) {
        return Long.toString(number(placeholder.group()));
      }
      if (!rules.containsKey(name)) {
        return placeholder.group();
      }
      if (placeholder.group("optional") != null && random.nextInt(3) > 0) {
        return "";
      }
      if (placeholder.group("count") != null) {
        return Stream.generate(() -> of(name, depth))
            .limit(number(placeholder.group("count")))
            .filter(drawn -> !drawn.isEmpty())
            .collect(Collectors.joining(", "));
      }
      if (placeholder.group("same").isEmpty()) {
        return of(name, depth);
      }
      if (!bound.containsKey(name)) {
        bound.put(name, of(name, depth));
      }
      return bound.get(name);
    }

    /** Every order of magnitude occurs, the higher ones more often. */
    private long number(String range) {
      String[] ends = range.split("~");
      long min = Long.parseLong(ends[0]);
      long max = Long.parseLong(ends[ends.length - 1]);
      double share = Math.sqrt(random.nextDouble());
      return Math.min(max, min - 1 + (long) StrictMath.pow(max - min + 2.0, share));
    }
  }
}
