// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import java.util.Collections;
import java.util.Iterator;

/** Rows from a list, which keeps all of its memory until the last row has been returned. */
final class ListRows implements Rows {
  private Iterator<Doc> rows;

  ListRows(Iterable<Doc> rows) {
    this.rows = rows.iterator();
  }

  @Override
  public Doc next() {
    Doc next = rows.hasNext() ? rows.next() : null;
    if (!rows.hasNext()) {
      rows = Collections.emptyIterator();
    }
    return next;
  }

  @Override
  public void close() {
    // holds no resources
  }
}
