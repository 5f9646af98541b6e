// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.print.TextTable;
import io.tapdb.shell.report.CollectionInfo;
import io.tapdb.shell.report.ReportText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.graalvm.polyglot.Value;

/** Tables and reports as text. */
final class ReportCalls {
  /** The columns whose cells go below the table. */
  private static final Set<String> MESSAGES = Set.of("details", "errmsg");

  private ReportCalls() {}

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    table.add("table", arguments -> table(arguments[0], arguments[1]));
    table.add(
        "reportText", arguments -> ReportText.of(crossing.document(arguments[0], "A report")));
    table.add(
        "collectionInfo",
        arguments -> CollectionInfo.of(crossing.document(arguments[0], "A report")));
  }

  private static String table(Value columns, Value rows) {
    List<String> names = strings(columns);
    TextTable table = new TextTable(names);
    for (long i = 0; i < rows.getArraySize(); i++) {
      List<String> cells = new ArrayList<>(strings(rows.getArrayElement(i)));
      for (int column = 0; column < names.size(); column++) {
        if (MESSAGES.contains(names.get(column))) {
          cells.set(column, table.note(cells.get(column)));
        }
      }
      table.add(cells);
    }
    return table.toString();
  }

  private static List<String> strings(Value array) {
    return LongStream.range(0, array.getArraySize())
        .mapToObj(i -> array.getArrayElement(i).asString())
        .toList();
  }
}
