// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Rows;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.batch.Distinct;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.table.ValueHash;
import java.util.List;

/**
 * The groups in the order of their first rows, if they fit into memory.
 *
 * <p>Groups are kept in a {@link GroupTable} up to the memory limit. When it is full, rows of new
 * groups are sorted by group on disk; if its groups go on growing, or the node is short of memory,
 * so are all further rows. The sorted rows are then added to one group after the other, which
 * continues where the table left it. So each group sees its rows in order, and only one at a time
 * grows beyond the limit.
 *
 * <p>It takes a batch only if all of it fits into the table.
 */
sealed class GroupRows extends TransformedRows permits SeriesGroupRows {
  private final Group group;
  private final StageContext context;
  private final Variables variables;

  /** Null while it has no group. */
  private GroupTable table;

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
    if (!consumed && table == null && (overflow == null || !overflow.hasRow())) {
      fill();
    }
    step();
    if (overflow != null && overflow.hasRow()) {
      return nextOfOverflow();
    }
    if (table == null) {
      return null;
    }
    int first = table.firstLeft();
    Value key = table.key(first);
    return take(first).document(key, operation());
  }

  private void fill() {
    closeOverflow();
    full = false;
    consumed = !consume();
    if (table != null && table.firstLeft() < 0) {
      table = null;
    }
    if (consumed) {
      closeInput();
    }
    if (overflow != null) {
      overflow.advance();
    }
  }

  /** Adds all rows of at least one group; returns whether further groups may follow. */
  boolean consume() {
    takeBatches(this::sink);
    for (Doc row = pull(); row != null; row = pull()) {
      add(row);
    }
    return false;
  }

  /** Adds a row; returns its group, or -1 if the table did not take it. */
  final int add(Doc row) {
    Value id = group.idOf(row, variables);
    // its key is written, and both are copied
    chargeInTransit(2L * id.length());
    int number = full ? -1 : groupOf(id, ValueHash.of(id, group.collation()));
    if (number >= 0) {
      addTo(number, row);
      return number;
    }
    if (overflow == null) {
      overflow = new ValueSorter(group.collation(), context.smallSorter());
    }
    overflow.add(id, row);
    return -1;
  }

  final void addTo(int number, Doc row) {
    grow(table.add(number, row));
  }

  /** Adds a range of rows, each to its group in the table. */
  final void addAll(int[] groups, GroupOperands rows, int from, int to) {
    table.addAll(groups, rows, from, to, this::grow);
  }

  private BatchSink sink() {
    Dependencies read = new Dependencies(operation().meter());
    group.addDependencies(read);
    return read.isWhole() || ExpressionText.varies(group.specification())
        ? null
        : BatchSink.of(List.of("$group"), read.fields(), this::prepare);
  }

  /** Runs on any thread, and so reads only the parsed stage. */
  private BatchSink.Prepared prepare(Batch batch) {
    if (batch.size() == 0) {
      return Selections::none;
    }
    Variables own = new Variables(batch.work());
    ValueVector ids = group.id().evaluateAll(batch, own);
    GroupOperands operands = new GroupOperands(group.fields().accumulators(), batch, own);
    Distinct distinct = Distinct.of(batch.size(), ids);
    Value[] keys = new Value[distinct.count()];
    int[] hashes = new int[keys.length];
    batch.work().holdRows(batch.size() + 8 * keys.length);
    for (int i = 0; i < keys.length; i++) {
      Value id = ids.value(distinct.firstRows()[i]);
      own.meter().pass(id.length());
      keys[i] = id.isMissing() ? Value.NULL : id;
      hashes[i] = ValueHash.of(keys[i], group.collation());
    }
    return () ->
        commit(keys, hashes, distinct.numbers(), operands)
            ? Selections.none()
            : Selections.all(batch.size());
  }

  /** Adds all rows of a batch, given the key of each; false if it adds none. */
  private boolean commit(Value[] keys, int[] hashes, int[] keyOfRow, GroupOperands operands) {
    if (full || overflow != null) {
      return false;
    }
    int[] groups = new int[keys.length];
    long most = bytes + table().maxGrowth(operands);
    for (int i = 0; i < keys.length; i++) {
      groups[i] = table.find(keys[i], hashes[i]);
      most += groups[i] < 0 ? table.bytesPerGroup() + keys[i].length() : 0;
    }
    if (most > context.memoryBytes() || !memory().tryResize(most)) {
      return false;
    }
    for (int i = 0; i < keys.length; i++) {
      // an equal key may have started the group meanwhile
      groups[i] = groups[i] < 0 ? groupOf(keys[i], hashes[i]) : groups[i];
    }
    addAll(Selections.within(groups, keyOfRow), operands, 0, keyOfRow.length);
    grow(0);
    return true;
  }

  /** Counts what the groups in the table have grown by. */
  private void grow(long grown) {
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

  private GroupTable table() {
    if (table == null) {
      table = new GroupTable(group, operation(), variables);
    }
    return table;
  }

  /** The group in the table, which is started if there is room; otherwise -1. */
  private int groupOf(Value id, int hash) {
    int number = table().find(id, hash);
    if (number < 0 && overflow == null && bytes <= context.memoryBytes()) {
      number = table.start(id, hash);
      bytes += table.bytesPerGroup() + id.length();
    }
    return number;
  }

  /** Takes a group out of the table, whose memory goes with the last. */
  private GroupFields.Folds take(int number) {
    try (MemoryClaim claim = new MemoryClaim(operation())) {
      claim.resizeForBuffer(table.collectedBytes(number));
      GroupFields.Folds folds = table.take(number);
      if (table.firstLeft() < 0) {
        table = null;
        bytes = 0;
        memory().resize(0);
      }
      return folds;
    }
  }

  private Doc nextOfOverflow() {
    Value first = overflow.value();
    int number = table == null ? -1 : table.find(first, ValueHash.of(first, group.collation()));
    Value id = number < 0 ? first.detached() : table.key(number);
    long grown = number < 0 ? 0 : table.collectedBytes(number);
    GroupFields.Folds folds = number < 0 ? group.fields().start(id, variables) : take(number);
    try (MemoryClaim claim = new MemoryClaim(operation())) {
      do {
        grown += folds.add(overflow.row(), variables, operation());
        claim.resizeForBuffer(Math.max(0, grown));
        overflow.advance();
      } while (overflow.isAt(id));
      claim.resize(Math.max(0, grown));
      return folds.document(id, operation());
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
    table = null;
    closeOverflow();
    super.close();
  }
}
