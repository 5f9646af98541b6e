// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.sort.SpilledRows;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Rows that are read several times: the newest in memory, older ones on disk if they must be. */
final class StoredRows implements AutoCloseable {
  private static final int OVERHEAD = 64;

  private final String stage;
  private final StageContext context;
  private final List<Doc> newest = new ArrayList<>();
  private long bytes;
  private SpilledRows spilled;
  private long spilledBytes;

  StoredRows(String stage, StageContext context) {
    this.stage = stage;
    this.context = context;
  }

  void add(Doc given) {
    Doc row = Metadata.pack(given);
    newest.add(row.compact());
    bytes += row.length() + OVERHEAD;
    if (bytes <= context.memoryBytes()) {
      return;
    }
    if (context.spill() == null) {
      throw context.memoryLimitExceeded(stage);
    }
    if (spilled == null) {
      spilled = new SpilledRows(context.spill().scratch(), 0);
    }
    spilled.append(newest);
    spilledBytes += bytes - (long) OVERHEAD * newest.size();
    newest.clear();
    bytes = 0;
  }

  /** All rows from the first; none may be added while they are read. */
  Rows read() {
    Iterator<Doc> rest = newest.iterator();
    return new Rows() {
      private long position;

      @Override
      public Doc next() {
        if (position == spilledBytes) {
          return rest.hasNext() ? Metadata.unpack(rest.next()) : null;
        }
        Doc row = spilled.rowAt(position);
        position += row.length();
        return Metadata.unpack(row);
      }

      @Override
      public void close() {
        // the file is closed with the stored rows
      }
    };
  }

  @Override
  public void close() {
    if (spilled != null) {
      spilled.close();
    }
  }
}
