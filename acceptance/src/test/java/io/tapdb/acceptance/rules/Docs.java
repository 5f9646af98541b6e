// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import io.tapdb.testkit.JavaShape;
import io.tapdb.testkit.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what the docs say about the code. */
public final class Docs {
  private static final String METHOD = "(?:\\.([a-z]\\w*))?";

  /** Two words written together, such as the name of a class, and perhaps a method of it. */
  private static final Pattern TWO_WORDS =
      Pattern.compile(
          "(?<![\\w$*…./-])([A-Z][a-z0-9]+(?:[A-Z][a-z0-9]*)+)" + METHOD + "(?![\\w/])");

  /** A name with a capital that stands alone between backticks. */
  private static final Pattern MARKED = Pattern.compile("`([A-Z][a-z]\\w*)" + METHOD + "`");

  /** The column of a drawing in which each step names its class. */
  private static final Pattern STEP = Pattern.compile("(?m)^.{19}([A-Z]\\w*)" + METHOD);

  private static final Pattern LINK = Pattern.compile("\\]\\(([^):]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");

  private Docs() {}

  /** Names of types, each with the methods that any type of that name has. */
  static Map<String, Set<String>> types(List<JavaShape> shapes) {
    Map<String, Set<String>> types = new HashMap<>();
    for (JavaShape shape : shapes) {
      for (JavaShape.Type type : shape.types()) {
        Set<String> methods = types.computeIfAbsent(type.name(), name -> new TreeSet<>());
        shape.methods().forEach(method -> methods.add(method.name()));
      }
    }
    return types;
  }

  /** Types and methods that a page names although they do not exist. */
  static List<String> unknownTypes(
      Source page, Map<String, Set<String>> types, Set<String> others) {
    List<String> wrong = new ArrayList<>();
    wrong.addAll(unknown(page, TWO_WORDS.matcher(page.text()), types, others));
    wrong.addAll(unknown(page, MARKED.matcher(page.text()), types, others));
    return wrong;
  }

  private static List<String> unknown(
      Source page, Matcher named, Map<String, Set<String>> types, Set<String> others) {
    List<String> wrong = new ArrayList<>();
    while (named.find()) {
      String type = named.group(1);
      String method = named.group(2);
      if (others.contains(type)) {
        continue;
      }
      if (!types.containsKey(type)) {
        wrong.add(
            page.path() + " names " + type + ", a type that does not exist: correct the page");
      } else if (method != null && !types.get(type).contains(method)) {
        wrong.add(
            page.path()
                + " names "
                + type
                + "."
                + method
                + ", a method that does not exist: correct the page");
      }
    }
    return wrong;
  }

  /** The classes named by the steps of the drawing below a heading. */
  static List<String> steps(Source page, String heading) {
    return STEP.matcher(drawing(page, heading)).results().map(step -> step.group(1)).toList();
  }

  /** Steps whose class or method does not exist. */
  static List<String> unknownSteps(Source page, String heading, Map<String, Set<String>> types) {
    return unknown(page, STEP.matcher(drawing(page, heading)), types, Set.of());
  }

  private static String drawing(Source page, String heading) {
    String text = page.text();
    int start = text.indexOf("```", text.indexOf(heading + "\n"));
    return text.substring(start, text.indexOf("```", start + 3));
  }

  /** The targets of the links on a page, except links to the web. */
  static List<String> links(Source page) {
    return LINK.matcher(page.text()).results().map(found -> found.group(1)).toList();
  }

  /** What may follow a number sign in a link to this page: headings and explicit anchors. */
  public static Set<String> anchors(Source page) {
    Set<String> anchors = found(page, "<a id=\"([^\"]+)\"");
    HEADING
        .matcher(BLOCK.matcher(page.text()).replaceAll(""))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .forEach(title -> anchors.add(title.replaceAll("[^\\w -]", "").replace(' ', '-')));
    return anchors;
  }

  /** The code blocks in a language. */
  static List<String> blocks(Source page, String language) {
    return BLOCK
        .matcher(page.text())
        .results()
        .filter(found -> found.group(1).equals(language))
        .map(found -> found.group(2))
        .toList();
  }

  /** The code in the first column of a page's tables. */
  static Set<String> firstColumn(Source page) {
    return inColumn(page.lines().stream());
  }

  /** The same for one section: below a heading and above the next one of its level. */
  static Set<String> firstColumn(Source page, String heading) {
    int start = page.lines().indexOf(heading) + 1;
    if (start == 0) {
      throw new IllegalArgumentException(page.path() + " has no heading " + heading);
    }
    String depth = heading.replaceAll("[^#].*", "") + " ";
    return inColumn(page.lines().stream().skip(start).takeWhile(line -> !line.startsWith(depth)));
  }

  private static Set<String> inColumn(Stream<String> lines) {
    Set<String> found = new TreeSet<>();
    lines
        .filter(line -> line.startsWith("| `"))
        .forEach(
            line ->
                CODE.matcher(line.substring(0, line.indexOf('|', 1)))
                    .results()
                    .forEach(code -> found.add(code.group(1))));
    return found;
  }

  /** All texts that the first group of a pattern matches in a file. */
  static Set<String> found(Source source, String pattern) {
    Set<String> found = new TreeSet<>();
    Pattern.compile(pattern).matcher(source.text()).results().forEach(m -> found.add(m.group(1)));
    return found;
  }
}
