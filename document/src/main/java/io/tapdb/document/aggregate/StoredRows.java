// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.QueryMemory;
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
  private final QueryMemory.Part memory;
  private SpilledRows spilled;
  private long spilledBytes;

  StoredRows(String stage, StageContext context) {
    this.stage = stage;
    this.context = context;
    this.memory = context.operation().queryMemory().part("the input of " + stage);
  }

  void add(Doc given) {
    Doc row = Metadata.pack(given);
    newest.add(row.compact());
    bytes += row.length() + OVERHEAD;
    if (bytes <= context.memoryBytes() && hasRoom()) {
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
    memory.resize(SpilledRows.MAX_HELD_BYTES);
  }

  /** Counts the rows in memory, unless they had better go to the disk. */
  private boolean hasRoom() {
    long all = bytes + (spilled == null ? 0 : SpilledRows.MAX_HELD_BYTES);
    if (context.spill() != null && bytes > QueryMemory.STEP_BYTES) {
      return memory.tryResize(all);
    }
    memory.resize(all);
    return true;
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
    memory.close();
    if (spilled != null) {
      spilled.close();
    }
  }
}
