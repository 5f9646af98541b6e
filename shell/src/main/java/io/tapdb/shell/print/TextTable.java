// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.print;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table of text in a frame of {@code +}, {@code -} and {@code |}, with notes below it. */
public final class TextTable {
  private final List<String> head;
  private final List<List<String>> rows = new ArrayList<>();
  private final Map<String, String> notes = new LinkedHashMap<>();
  private final int[] widths;

  public TextTable(List<String> columns) {
    this.widths = new int[columns.size()];
    this.head = measured(columns);
  }

  /** Adds a row with one cell for each column. */
  public TextTable add(List<String> cells) {
    if (cells.size() != widths.length) {
      throw new IllegalArgumentException(
          "a row has " + cells.size() + " cells, but the table has " + widths.length + " columns");
    }
    rows.add(measured(cells));
    return this;
  }

  /**
   * Puts a message below the table, since it would make its column too wide.
   *
   * @return the reference for its cell, such as {@code [1]}; empty for an empty message
   */
  public String note(String message) {
    if (message.isEmpty()) {
      return "";
    }
    String next = "[" + (notes.size() + 1) + "]";
    return notes.computeIfAbsent(message, any -> next);
  }

  /** The cells with escapes for control characters, which would break the frame. */
  private List<String> measured(List<String> cells) {
    List<String> plain = cells.stream().map(Printable::line).toList();
    for (int i = 0; i < widths.length; i++) {
      widths[i] = Math.max(widths[i], width(plain.get(i)));
    }
    return plain;
  }

  /** The columns of a terminal that a text takes; Chinese, Japanese and Korean letters take two. */
  private static int width(String text) {
    return text.codePoints().map(point -> isWide(point) ? 2 : 1).sum();
  }

  private static boolean isWide(int point) {
    return switch (Character.UnicodeScript.of(point)) {
      case HAN, HIRAGANA, KATAKANA, HANGUL -> true;
      default -> false;
    };
  }

  /** The table, without a line break at its end. */
  @Override
  public String toString() {
    StringBuilder rule = new StringBuilder("+");
    for (int width : widths) {
      rule.append("-".repeat(width + 2)).append('+');
    }
    List<String> lines = new ArrayList<>(List.of(rule.toString(), line(head), rule.toString()));
    rows.forEach(row -> lines.add(line(row)));
    if (!rows.isEmpty()) {
      lines.add(rule.toString());
    }
    notes.forEach((message, reference) -> lines.add(reference + " " + Printable.line(message)));
    return String.join("\n", lines);
  }

  private String line(List<String> cells) {
    StringBuilder line = new StringBuilder("|");
    for (int i = 0; i < widths.length; i++) {
      String cell = cells.get(i);
      line.append(' ').append(cell).append(" ".repeat(widths[i] - width(cell))).append(" |");
    }
    return line.toString();
  }
}
