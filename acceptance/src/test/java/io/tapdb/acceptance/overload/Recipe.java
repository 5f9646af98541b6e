// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.acceptance.Grammar;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Commands in a form that is short enough to read: JSON documents, separated by commas, with
 * repetitions in angle brackets. A command runs on the database in its {@code $db}, or on {@code
 * test}.
 *
 * <pre>{@code
 * <list 3|f#: #+>       f0: 1, f1: 2, f2: 3
 * <text 3|x>            xxx
 * <nest 2|1|{d#: @}>    {d1: {d0: 1}}
 * }</pre>
 */
record Recipe(String text) {
  static final Grammar REQUESTS = Grammar.load("/overload/requests.txt", 7);

  private static final int MAX_DRAWN_LENGTH = 900;

  /** A recipe with the commands that it stands for. */
  record Drawn(Recipe recipe, List<Doc> commands) {}

  /** The text of the commands would exceed the limit. */
  static final class TooLong extends RuntimeException {
    TooLong() {
      super("the commands are too long", null, false, false);
    }
  }

  /** Draws until the recipe is short, and its commands have at most that many characters. */
  static Drawn draw(String rule, RandomGenerator random, int maxLength) {
    while (true) {
      Recipe recipe = new Recipe(REQUESTS.draw(rule, random));
      try {
        if (recipe.text().length() <= MAX_DRAWN_LENGTH) {
          return new Drawn(recipe, recipe.commands(maxLength));
        }
      } catch (TooLong tooLong) {
        // the next draw may be shorter
      } catch (RuntimeException malformed) {
        throw new IllegalStateException("the grammar has a mistake: " + recipe, malformed);
      }
    }
  }

  List<Doc> commands() {
    return commands(Integer.MAX_VALUE);
  }

  /**
   * @throws TooLong if the commands have more characters
   */
  List<Doc> commands(int maxLength) {
    return Json.parse("{all: [" + expanded(maxLength) + "]}").get("all").doc().documents();
  }

  String expanded(int maxLength) {
    StringBuilder all = new StringBuilder(text);
    // the last opening bracket is an innermost one, and what it becomes has no brackets
    for (int open = all.lastIndexOf("<"); open >= 0; open = all.lastIndexOf("<", open)) {
      int close = all.indexOf(">", open);
      all.replace(
          open, close + 1, repeated(all.substring(open + 1, close), maxLength - all.length()));
    }
    return all.toString();
  }

  private static String repeated(String repetition, int room) {
    String kind = repetition.substring(0, repetition.indexOf(' '));
    int bar = repetition.indexOf('|');
    int count = Integer.parseInt(repetition.substring(kind.length() + 1, bar));
    String body = repetition.substring(bar + 1);
    return switch (kind) {
      case "list" -> joined(count, body, ", ", room);
      case "text" -> joined(count, body, "", room);
      case "nest" -> nested(count, body, room);
      default -> throw new IllegalArgumentException("unknown repetition: " + kind);
    };
  }

  private static String joined(int count, String body, String separator, int room) {
    if ((long) count * (body.length() + separator.length()) > room) {
      throw new TooLong();
    }
    if (body.indexOf('#') < 0) {
      return body + (separator + body).repeat(count - 1);
    }
    StringBuilder all = new StringBuilder(numbered(body, 0));
    for (int i = 1; i < count; i++) {
      all.append(separator).append(numbered(body, i));
    }
    return all.toString();
  }

  /** The core may contain bars, as patterns do; the layer may not. */
  private static String nested(int count, String body, int room) {
    String all = body.substring(0, body.lastIndexOf('|'));
    String layer = body.substring(all.length() + 1);
    for (int i = 0; i < count; i++) {
      all = numbered(layer, i).replace("@", all);
      if (all.length() > room) {
        throw new TooLong();
      }
    }
    return all;
  }

  private static String numbered(String body, int index) {
    return body.replace("#+", Integer.toString(index + 1)).replace("#", Integer.toString(index));
  }

  @Override
  public String toString() {
    return text;
  }
}
