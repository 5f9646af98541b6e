// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.DocWriter;
import java.util.List;

/** What a collection scan has made of columns, for {@code explain}. */
final class ColumnUse {
  /** Why a scan reads rows. */
  enum Refusal {
    OFF("columns are only for reads, and only while columnCache is true"),
    ORDER("the scan goes backward or follows a capped collection"),
    NO_CACHE("the collection is in memory, or the node has no record cache"),
    SHORT("the scan is short"),
    FILTER("the filter needs whole documents, chance or JavaScript"),
    ALL_ROWS("there is no filter, and the next stage needs all rows as documents"),
    FIELDS("the query reads too many fields"),
    FIRST_SCAN("no long scan of the same shape has run lately"),
    SPARSE("most record ids of the collection are unused"),
    FAILED("several ranges in a row had to be read as documents, for their size or an error");

    private final String text;

    Refusal(String text) {
      this.text = text;
    }
  }

  /** Null if nothing speaks against columns. */
  Refusal refusal;

  List<String> stages = List.of();
  long ranges;
  long rangesBuilt;

  /** The rows of those ranges that no column had. */
  long documents;

  /** The rows that were read as documents because the filter and the stages left them. */
  long fetched;

  int threads = 1;

  void describe(DocWriter into) {
    into.open("columns").put("used", ranges > 0);
    if (ranges > 0) {
      into.putTexts("batchStages", stages)
          .putCount("ranges", ranges)
          .putCount("rangesBuilt", rangesBuilt)
          .putCount("docsNotInColumns", documents)
          .putCount("docsFetched", fetched)
          .put("threads", threads);
    }
    if (refusal != null || ranges == 0) {
      into.put("reason", (refusal == null ? Refusal.SHORT : refusal).text);
    }
    into.close();
  }
}
