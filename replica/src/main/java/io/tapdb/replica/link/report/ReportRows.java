// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link.report;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import java.util.ArrayList;
import java.util.List;

/** Reads the arrays of a report. */
final class ReportRows {
  private ReportRows() {}

  static List<Doc> of(Doc report, String field) {
    List<Doc> rows = new ArrayList<>();
    FieldCursor each = report.get(field).doc().fields();
    while (each.next()) {
      rows.add(each.value().doc());
    }
    return rows;
  }
}
