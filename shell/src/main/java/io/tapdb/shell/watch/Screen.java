// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.watch;

import io.tapdb.shell.cli.WindowSize;
import java.util.ArrayList;
import java.util.List;

/** Fits text into a window. */
final class Screen {
  private static final String INDENT = "    ";
  private static final int MAX_ROWS_FOR_A_LINE = 2;

  private Screen() {}

  /**
   * The rows of a window: the text from its beginning, and a last line that is always there. Long
   * lines continue on the next row.
   */
  static List<String> fit(String text, String last, WindowSize window) {
    List<String> rows = new ArrayList<>();
    text.lines().forEach(line -> wrap(line, window.columns(), rows));
    int space = Math.max(0, window.rows() - 1);
    List<String> shown = new ArrayList<>(rows.subList(0, Math.min(rows.size(), space)));
    shown.add(last.substring(0, Math.min(last.length(), window.columns())));
    return shown;
  }

  private static void wrap(String line, int columns, List<String> rows) {
    String rest = line;
    for (int i = 1; i < MAX_ROWS_FOR_A_LINE && rest.length() > columns; i++) {
      int space = rest.lastIndexOf(' ', columns);
      int end = space > columns / 2 ? space : columns;
      rows.add(rest.substring(0, end));
      rest = INDENT + rest.substring(end).strip();
    }
    rows.add(rest.length() > columns ? rest.substring(0, Math.max(0, columns - 1)) + "…" : rest);
  }
}
