// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.sort;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Merges sorted runs; rows with equal keys keep the order of the runs. */
final class MergedRows implements Rows {
  private static final int ROWS_BETWEEN_CHECKS = 128;

  private record Head(KeyedDoc row, int run) {}

  private static final Comparator<Head> ORDER =
      Comparator.comparing(Head::row, KeyedDoc.KEY_ORDER).thenComparingInt(Head::run);

  private final List<Spill.KeyedRows> runs;
  private final Sorter.Settings settings;
  private final PriorityQueue<Head> heads = new PriorityQueue<>(ORDER);
  private final QueryMemory.Part memory;
  private long given;

  /** Takes the runs over: they are closed with it, or if this fails. */
  MergedRows(List<Spill.KeyedRows> runs, Sorter.Settings settings) {
    this.runs = new ArrayList<>(runs);
    this.settings = settings;
    this.memory = settings.operation().queryMemory().part("a sort");
    try {
      for (int i = 0; i < runs.size(); i++) {
        memory.add(runs.get(i).heldBytes());
        pull(i, 0);
      }
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** The merged rows with their keys, to be written as a longer run. */
  Spill.KeyedRows keyed() {
    return new Spill.KeyedRows() {
      @Override
      public KeyedDoc next() {
        return nextKeyed();
      }

      @Override
      public void close() {
        // closed by the caller that created the merge
      }
    };
  }

  /** Reads the next row of a run, in place of one of that size. */
  private void pull(int run, long replacedBytes) {
    Spill.KeyedRows rows = runs.get(run);
    long before = rows.heldBytes() + replacedBytes;
    KeyedDoc row = rows.next();
    memory.add(rows.heldBytes() + (row == null ? 0 : row.bytes()) - before);
    if (row != null) {
      heads.add(new Head(row, run));
    }
  }

  @Override
  public Doc next() {
    KeyedDoc next = nextKeyed();
    return next == null ? null : next.document();
  }

  private KeyedDoc nextKeyed() {
    Head head = settings.limit() > 0 && given >= settings.limit() ? null : heads.poll();
    if (head == null) {
      // later stages may need the buffers and files long before the pipeline is closed
      close();
      return null;
    }
    if (++given % ROWS_BETWEEN_CHECKS == 0) {
      settings.operation().checkForInterrupt();
    }
    pull(head.run(), head.row().bytes());
    return head.row();
  }

  @Override
  public void close() {
    heads.clear();
    memory.close();
    runs.forEach(Spill.KeyedRows::close);
    runs.clear();
  }
}
