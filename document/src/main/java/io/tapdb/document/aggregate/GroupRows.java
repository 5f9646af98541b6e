// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.sort.KeyedDoc;
import io.tapdb.document.sort.Spill;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The groups in the order of their first rows.
 *
 * <p>Groups are kept in a hash table up to the memory limit. When it is full, rows of known groups
 * are still added, and rows of new groups are written to disk; these are grouped in another pass
 * after the groups of the table have been returned. So each group is complete when it is returned,
 * and has seen its rows in order.
 */
final class GroupRows extends TransformedRows {
  private static final byte[] NO_KEY = {};

  /** The key of a group, encoded so that equal numbers of different types have the same bytes. */
  private static final class Key {
    private final byte[] bytes;
    private final int hash;

    Key(byte[] bytes) {
      this.bytes = bytes;
      this.hash = Arrays.hashCode(bytes);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private record Entry(Value id, GroupFields.Folds folds) {}

  private final Group group;
  private final StageContext context;
  private final Variables variables;
  private final KeyWriter keys = new KeyWriter();
  private final Map<Key, Entry> table = new LinkedHashMap<>();
  private long bytes;
  private int groupsLeft;
  private Iterator<Entry> groups;
  private Spill.KeyedRows overflow;

  /**
   * Whether rows of new groups are left for the next pass; stays set even if groups shrink again.
   */
  private boolean full;

  GroupRows(Group group, Rows input, StageContext context) {
    super(input, context.operation());
    this.group = group;
    this.context = context;
    this.variables = new Variables(context.operation());
  }

  @Override
  public Doc next() {
    if (groups == null) {
      pass(this::pull);
    }
    while (!groups.hasNext() && overflow != null) {
      Spill.KeyedRows rows = overflow;
      overflow = null;
      try {
        pass(() -> document(rows.next()));
      } finally {
        rows.close();
      }
    }
    if (!groups.hasNext()) {
      return null;
    }
    step();
    Entry entry = groups.next();
    groups.remove();
    bytes -= bytes / groupsLeft--;
    return entry.folds().document(entry.id());
  }

  private static Doc document(KeyedDoc row) {
    return row == null ? null : row.document();
  }

  /** Groups the rows, leaving those that do not fit into memory to the next pass. */
  private void pass(Supplier<Doc> rows) {
    table.clear();
    bytes = 0;
    full = false;
    for (Doc row = rows.get(); row != null; row = rows.get()) {
      if (!fold(row)) {
        if (context.spill() == null) {
          throw context.memoryLimitExceeded("$group");
        }
        overflow = context.spill().write(new Rest(row, rows));
        break;
      }
    }
    groupsLeft = table.size();
    groups = table.values().iterator();
  }

  /**
   * Adds a row to its group; returns false when it would start a new group and the table is full.
   */
  private boolean fold(Doc row) {
    Value id = group.idOf(row, variables);
    Key key =
        new Key(keys.reset().add(group.collation().comparable(id), false).end().toByteArray());
    Entry entry = table.get(key);
    if (entry == null) {
      full |= bytes > context.memoryBytes();
      if (full) {
        return false;
      }
      entry = new Entry(id.detached(), group.fields().start());
      table.put(key, entry);
      bytes += key.bytes.length + id.length() + group.fields().bytesPerGroup();
    }
    bytes += entry.folds().add(row, variables);
    checkGrowth();
    return true;
  }

  private void checkGrowth() {
    if (bytes <= context.memoryBytes()) {
      return;
    }
    if (context.spill() == null) {
      throw context.memoryLimitExceeded("$group");
    }
    if (bytes > 2 * context.memoryBytes()) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "the accumulators of $group used too much memory and cannot spill to disk. Memory limit:"
              + " "
              + context.memoryBytes()
              + " bytes");
    }
  }

  /**
   * The rows for the next pass. Reading them reads the rest of the input, and adds rows of known
   * groups to their groups.
   */
  private final class Rest implements Spill.KeyedRows {
    private Doc first;
    private final Supplier<Doc> rows;

    Rest(Doc first, Supplier<Doc> rows) {
      this.first = first;
      this.rows = rows;
    }

    @Override
    public KeyedDoc next() {
      Doc row = first;
      first = null;
      while (row == null) {
        row = rows.get();
        if (row == null) {
          return null;
        }
        if (fold(row)) {
          row = null;
        }
      }
      return new KeyedDoc(NO_KEY, row);
    }

    @Override
    public void close() {
      // the rows are closed by their reader
    }
  }

  /** An estimate: each group that has been returned reduces it by the average size of a group. */
  @Override
  public long heldBytes() {
    return super.heldBytes() + bytes;
  }

  @Override
  public void close() {
    if (overflow != null) {
      overflow.close();
      overflow = null;
    }
    super.close();
  }
}
