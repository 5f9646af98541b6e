// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The groups in the order of their first rows, if they fit into memory.
 *
 * <p>Groups are kept in a hash table up to the memory limit. When it is full, rows of new groups
 * are sorted by group on disk; if its groups go on growing, or the node is short of memory, so are
 * all further rows. The sorted rows are then added to one group after the other, which continues
 * where the table left it. So each group sees its rows in order, and only one at a time grows
 * beyond the limit.
 */
sealed class GroupRows extends TransformedRows permits SeriesGroupRows {
  /** The key of a group, encoded so that equal numbers of different types have the same bytes. */
  private static final class Key implements Comparable<Key> {
    private static final int HASH_FACTOR = 0x01000193;

    private final byte[] bytes;
    private final int hash;

    Key(byte[] bytes) {
      this.bytes = bytes;
      // with the JDK's factor of 31, eight small numbers would share each hash
      int mixed = 0;
      for (byte each : bytes) {
        mixed = mixed * HASH_FACTOR + each;
      }
      this.hash = mixed;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
      return hash;
    }

    /** Lets the table put keys with the same hash into a tree. */
    @Override
    public int compareTo(Key other) {
      return Arrays.compare(bytes, other.bytes);
    }
  }

  private record Entry(Value id, GroupFields.Folds folds) {}

  private final Group group;
  private final StageContext context;
  private final Variables variables;
  private final KeyWriter keys = new KeyWriter();
  private final LinkedHashMap<Key, Entry> table = new LinkedHashMap<>();
  private long bytes;
  private boolean consumed;
  private boolean full;

  /** The rows that the table did not take; once there are some, it starts no new group. */
  private ValueSorter overflow;

  GroupRows(Group group, Rows input, StageContext context) {
    super(input, context.operation());
    this.group = group;
    this.context = context;
    this.variables = new Variables(context.operation());
  }

  @Override
  public Doc next() {
    if (!consumed && table.isEmpty() && (overflow == null || !overflow.hasRow())) {
      fill();
    }
    step();
    if (overflow != null && overflow.hasRow()) {
      return nextOfOverflow();
    }
    if (table.isEmpty()) {
      return null;
    }
    release(table.size());
    Map.Entry<Key, Entry> first = table.pollFirstEntry();
    return first.getValue().folds().document(first.getValue().id(), operation());
  }

  private void fill() {
    closeOverflow();
    full = false;
    consumed = !consume();
    if (consumed) {
      closeInput();
    }
    if (overflow != null) {
      overflow.advance();
    }
  }

  /** Adds all rows of at least one group; returns whether further groups may follow. */
  boolean consume() {
    for (Doc row = pull(); row != null; row = pull()) {
      add(row);
    }
    return false;
  }

  /** Adds a row; returns its group, or null if the table did not take it. */
  final GroupFields.Folds add(Doc row) {
    Value id = group.idOf(row, variables);
    // its key is written, and both are copied
    chargeInTransit(2L * id.length());
    Entry entry = full ? null : entryOf(id);
    if (entry != null) {
      addTo(entry.folds(), row);
      return entry.folds();
    }
    if (overflow == null) {
      overflow = new ValueSorter(group.collation(), context.smallSorter());
    }
    overflow.add(id, row);
    return null;
  }

  final void addTo(GroupFields.Folds folds, Doc row) {
    grow(folds.add(row, variables, operation()));
  }

  /** Counts what a group in the table has grown by. */
  final void grow(long grown) {
    long limit = context.memoryBytes();
    bytes += grown;
    if (bytes > limit && context.spill() == null) {
      throw context.memoryLimitExceeded("$group");
    }
    full = !hasRoom() || bytes - limit > limit / 2;
  }

  /** Once full, nothing is added, so the table cannot shrink and take later rows again. */
  final boolean isFull() {
    return full;
  }

  /** Counts the table; false if further rows had better go to the disk. */
  private boolean hasRoom() {
    if (context.spill() != null && memory().tryResize(bytes)) {
      return true;
    }
    memory().resize(bytes);
    return context.spill() == null;
  }

  /** Gives back the average size of so many groups, one of which leaves the table. */
  private void release(int groups) {
    bytes -= bytes / groups;
    memory().resize(bytes);
  }

  /** The group in the table, which is started if there is room; otherwise null. */
  private Entry entryOf(Value id) {
    Key key = keyOf(id);
    Entry entry = table.get(key);
    if (entry == null && overflow == null && bytes <= context.memoryBytes()) {
      entry = start(id);
      table.put(key, entry);
      bytes += key.bytes.length + id.length() + group.fields().bytesPerGroup();
    }
    return entry;
  }

  private Key keyOf(Value id) {
    return new Key(keys.reset().add(group.collation().comparable(id), false).end().toByteArray());
  }

  private Entry start(Value id) {
    return new Entry(id.detached(), group.fields().start(id, variables));
  }

  private Doc nextOfOverflow() {
    Entry entry = table.remove(keyOf(overflow.value()));
    if (entry == null) {
      entry = start(overflow.value());
    } else {
      release(table.size() + 1);
    }
    try (MemoryClaim claim = new MemoryClaim(context.operation())) {
      long grown = 0;
      do {
        grown += entry.folds().add(overflow.row(), variables, operation());
        claim.resizeForBuffer(Math.max(0, grown));
        overflow.advance();
      } while (overflow.isAt(entry.id()));
      claim.resize(Math.max(0, grown));
      return entry.folds().document(entry.id(), operation());
    }
  }

  private void closeOverflow() {
    if (overflow != null) {
      overflow.close();
      overflow = null;
    }
  }

  @Override
  public void close() {
    closeOverflow();
    super.close();
  }
}
