// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.regex;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Capturing groups of a pattern and references to them. */
final class PcreReferences {
  /** Syntaxes of references by name: what precedes the name, and what ends it. */
  private static final String[][] REFERENCES = {{"k<", ">"}, {"k{", "}"}, {"k'", "'"}, {"g{", "}"}};

  private static final String[][] GROUPS = {{"(?P<", ">"}, {"(?<", ">"}, {"(?'", "'"}};

  /** Each match and each of its groups looks at all of them, without a meter. */
  private static final int MAX_MARKS = 100;

  private final PatternReader text;
  private final Map<String, String> names = new HashMap<>();
  private final List<Integer> marks = new ArrayList<>();
  private int groups;
  private int highest;

  PcreReferences(PatternReader text) {
    this.text = text;
  }

  /** Reads the start of a capturing group, if there is one here. */
  boolean readGroupStart(StringBuilder java) {
    if (text.peek(1) != '?' && text.peek(1) != '*') {
      text.skip(1);
      java.append('(');
      groups++;
      return true;
    }
    for (String[] form : GROUPS) {
      char next = text.peek(form[0].length());
      if (text.isAt(form[0]) && next != '=' && next != '!') {
        text.skip(form[0].length());
        String name = name(form[1]);
        // Java allows fewer characters in names
        String plain = "g" + names.size();
        if (names.putIfAbsent(name, plain) != null) {
          throw text.invalid("two groups are named '" + name + "'");
        }
        java.append("(?<").append(plain).append('>');
        groups++;
        return true;
      }
    }
    return false;
  }

  private String name(String closing) {
    String name = text.upTo(closing.charAt(0));
    if (name == null || !name.matches("[\\p{L}_][\\p{L}\\p{Nd}_]*")) {
      throw text.invalid("a group or reference has no valid name");
    }
    return name;
  }

  /** Reads a reference written as a group, such as {@code (?P=name)}, if there is one here. */
  boolean readNamedReference(StringBuilder java) {
    if (text.take("(?P=")) {
      named(")", java);
      return true;
    }
    return false;
  }

  /** Reads a reference by number or name, starting after its backslash, if there is one here. */
  boolean readEscapedReference(StringBuilder java) {
    char c = text.peek();
    if (c >= '1' && c <= '9') {
      return readNumberedReference(java);
    }
    boolean signed = text.peek(1) == '-' || text.peek(2) == '-';
    if (c == 'g'
        && (signed || Character.isDigit(text.peek(1)) || Character.isDigit(text.peek(2)))) {
      text.skip(1);
      boolean braced = text.take("{");
      int sign = text.take("-") ? -1 : 1;
      int number = text.number(10, 5);
      if (number < 0 || (braced && !text.take("}"))) {
        throw text.invalid("a \\g reference is not followed by a number or a name");
      }
      refer(sign < 0 ? groups + 1 - number : number, java);
      return true;
    }
    for (String[] form : REFERENCES) {
      if (text.take(form[0])) {
        named(form[1], java);
        return true;
      }
    }
    return false;
  }

  private void named(String closing, StringBuilder java) {
    String name = name(closing);
    if (!names.containsKey(name)) {
      throw text.invalid("there is no group '" + name + "' before a reference to it");
    }
    java.append("\\k<").append(names.get(name)).append('>');
  }

  /**
   * From 10 on, a number is an octal character code unless there are that many groups before it.
   */
  private boolean readNumberedReference(StringBuilder java) {
    int digits = 1;
    while (digits < 5 && Character.isDigit(text.peek(digits))) {
      digits++;
    }
    int number = 0;
    for (int i = 0; i < digits; i++) {
      number = number * 10 + text.peek(i) - '0';
    }
    if (number < 10 || number <= groups || text.peek() >= '8') {
      text.skip(digits);
      refer(number, java);
    } else {
      PcreCharacterClasses.literal(text.number(8, 3), java);
    }
    return true;
  }

  private void refer(int number, StringBuilder java) {
    if (number <= 0) {
      throw text.invalid("reference to non-existent subpattern");
    }
    highest = Math.max(highest, number);
    // separated from digits that follow
    java.append("(?:\\").append(inJava(number, marks)).append(')');
  }

  /** Appends an empty group that the pattern does not count, to see whether a match came by. */
  void mark(StringBuilder java) {
    if (highest > groups) {
      throw text.unsupported("a reference to a group after (*SKIP)");
    }
    if (marks.size() == MAX_MARKS) {
      throw text.unsupported("(*SKIP) in more than " + MAX_MARKS + " alternatives");
    }
    marks.add(groups + marks.size() + 1);
    java.append("()");
  }

  /** Java's numbers for the marks, ascending. */
  List<Integer> marks() {
    return List.copyOf(marks);
  }

  /** Java's number for a group of the pattern. */
  static int inJava(int group, List<Integer> marks) {
    int number = group;
    for (int mark : marks) {
      number += mark <= number ? 1 : 0;
    }
    return number;
  }

  /** Checks at the end of the pattern that all groups referred to exist. */
  void check() {
    if (highest > groups) {
      throw text.invalid("reference to non-existent subpattern");
    }
  }
}
