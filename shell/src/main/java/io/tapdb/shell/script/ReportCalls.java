// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.print.TextTable;
import io.tapdb.shell.report.CollectionInfo;
import io.tapdb.shell.report.ReportText;
import java.util.List;
import java.util.stream.LongStream;
import org.graalvm.polyglot.Value;

/** Tables and reports as text. */
final class ReportCalls {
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
    TextTable table = new TextTable(strings(columns));
    for (long i = 0; i < rows.getArraySize(); i++) {
      table.add(strings(rows.getArrayElement(i)));
    }
    return table.toString();
  }

  private static List<String> strings(Value array) {
    return LongStream.range(0, array.getArraySize())
        .mapToObj(i -> array.getArrayElement(i).asString())
        .toList();
  }
}
