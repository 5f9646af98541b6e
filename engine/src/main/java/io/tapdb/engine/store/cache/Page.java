// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.invariant.Invariant;
import io.tapdb.invariant.io.LargeBuffers;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * All entries that a range of a table has in one state of the stable store. Its frames hold
 *
 * <pre>
 * | a slot for each entry | keys | values ... | ... values |
 * |&lt;---------- in the first frame -&gt;|
 * </pre>
 *
 * A slot has the end of its key in 12 bits, and the end of its value in 20.
 *
 * <p>A flush may rewrite a page in place, and its frames may go to another one at any time. Readers
 * take no lock. They make a seqlock-style optimistic read: take a {@link #view}, copy from the
 * frames, validate with {@link #isIntact}, and only then use the copy. The fences are those of
 * {@link java.util.concurrent.locks.StampedLock}; see Boehm, "Can Seqlocks Get Along With
 * Programming Language Memory Models?" (2012).
 */
final class Page {
  static final int SLOT_BYTES = Integer.BYTES;
  static final int VALUE_BITS = 20;
  static final int MAX_VALUE_BYTES = (1 << VALUE_BITS) - 1;

  /** Stands for a value if the page has been evicted. */
  static final byte[] GONE = new byte[0];

  private static final Invariant ADDRESSABLE =
      new Invariant("a page's keys fit into its first frame, and its offsets into their slots");
  private static final Invariant ORDERED =
      new Invariant("a page's keys are in ascending order and within its range");

  /** This object, the headers of its arrays, and its places in the directory and in a list. */
  private static final int OVERHEAD_BYTES = 184;

  /** Compared as unsigned, later than every other timestamp. */
  private static final long TOO_NEW = -1L;

  final int table;

  /** The first key of the range; never null. */
  final byte[] low;

  /** The first key after the range; null at the end of the table. */
  final byte[] high;

  final int[] frames;
  long timestamp;
  int count;
  int keyBytes;
  int valueBytes;
  private long firstHead;

  /** The page in the directory: this one, or the one of which this is a view. */
  final Page owner;

  /** Odd during a rewrite. */
  private volatile int sequence;

  /** In a view, the sequence number of its owner when it was taken. */
  private int seen;

  /** The epoch of {@link Pages} in which it was last read; a lost update does no harm. */
  int lastUse;

  /** Its place in the list of {@link Pages}. */
  int position;

  private volatile boolean evicted;

  /** The page for the first entries of a run, which have yet to be written to its frames. */
  Page(int table, KeyRange range, long timestamp, Run run, int count, int[] frames) {
    this.owner = this;
    this.table = table;
    this.low = range.low();
    this.high = range.high();
    this.timestamp = timestamp;
    this.frames = frames;
    this.count = count;
    this.keyBytes = run.keyBytes(count);
    this.valueBytes = run.valueBytes(count);
    this.firstHead = count == 0 ? 0 : Keys.head(run.key(0));
    if (valuesAt() > Frames.BYTES || valueBytes > MAX_VALUE_BYTES) {
      throw ADDRESSABLE.violated(
          "%d key bytes and %d value bytes in %s", keyBytes, valueBytes, this);
    }
    if (Invariant.THOROUGH) {
      checkKeys(run);
    }
  }

  private Page(Page owner) {
    this.owner = owner;
    this.table = owner.table;
    this.low = owner.low;
    this.high = owner.high;
    this.frames = owner.frames;
    this.seen = owner.sequence;
    copyHeader(owner);
    VarHandle.acquireFence();
    if ((seen & 1) == 1 || seen != owner.sequence) {
      timestamp = TOO_NEW;
    }
  }

  /**
   * A copy whose fields no rewrite changes; null for null. During a rewrite it is too new for any
   * reader.
   */
  static Page view(Page page) {
    return page == null ? null : new Page(page);
  }

  private void copyHeader(Page from) {
    timestamp = from.timestamp;
    count = from.count;
    keyBytes = from.keyBytes;
    valueBytes = from.valueBytes;
    firstHead = from.firstHead;
  }

  /**
   * Becomes a page that was made for the same range and frames; under the lock of {@link Pages}.
   */
  void rewrite(Page next, Run run, Frames memory) {
    int before = sequence;
    sequence = before + 1;
    VarHandle.storeStoreFence();
    copyHeader(next);
    run.write(this, memory);
    sequence = before + 2;
  }

  /** Checks the order of its keys, which are the first of that run. */
  void checkKeys(Run run) {
    for (int i = 1; i < count; i++) {
      if (!run.ascendsAt(i)) {
        throw ORDERED.violated("key %d out of order in %s", i, this);
      }
    }
    if (count > 0 && !(range().contains(run.key(0)) && range().contains(run.key(count - 1)))) {
      throw ORDERED.violated("a key outside the range of %s", this);
    }
  }

  KeyRange range() {
    return new KeyRange(low, high);
  }

  int heapBytes() {
    return OVERHEAD_BYTES + low.length + (high == null ? 0 : high.length) + 4 * frames.length;
  }

  /** Where its values begin. */
  int valuesAt() {
    return count * SLOT_BYTES + keyBytes;
  }

  /** Fails all later validations. The fence keeps writes that reuse its frames after the flag. */
  void evict() {
    evicted = true;
    VarHandle.storeStoreFence();
  }

  /** Whether it is evicted, or a view of a page that has been rewritten since. */
  boolean isEvicted() {
    return owner.evicted || (owner != this && owner.sequence != seen);
  }

  /**
   * Validates an optimistic read: whether all that this thread has read from the frames so far was
   * this page's. The fence keeps those reads before those of flag and sequence number.
   */
  boolean isIntact() {
    VarHandle.acquireFence();
    boolean intact = !isEvicted();
    OptimisticReads.onValidation(intact);
    return intact;
  }

  /**
   * A copy of the value of a key in its range, null, or {@link #GONE}.
   *
   * @throws WouldBlock if the value is longer than {@code maxLength}
   */
  byte[] get(Frames memory, byte[] key, int maxLength) {
    ByteBuffer slab = memory.slab(frames[0]);
    int start = memory.offset(frames[0]);
    int index = find(slab, start, key);
    int from = index < 0 ? 0 : slot(slab, start, index - 1) & MAX_VALUE_BYTES;
    int to = index < 0 ? 0 : slot(slab, start, index) & MAX_VALUE_BYTES;
    if (!isIntact()) {
      return GONE;
    }
    OptimisticReads.checkValidated(this);
    if (index < 0) {
      return null;
    }
    if (to - from > maxLength) {
      throw WouldBlock.INSTANCE;
    }
    return value(memory, from, to);
  }

  /** A copy of a stretch of its values, or {@link #GONE}. */
  byte[] value(Frames memory, int from, int to) {
    byte[] value = from == to ? Keys.LEAST : LargeBuffers.allocate(to - from);
    memory.read(frames, valuesAt() + from, value, 0, value.length);
    return isIntact() ? value : GONE;
  }

  private static int slot(ByteBuffer slab, int start, int index) {
    return index < 0 ? 0 : slab.getInt(start + index * SLOT_BYTES);
  }

  /**
   * The index of a key, or -1. Record ids are mostly consecutive, so the first guess finds them.
   */
  private int find(ByteBuffer slab, int start, byte[] key) {
    long guess = Keys.head(key) - firstHead;
    int first = 0;
    int last = count - 1;
    int index = guess >= 0 && guess < count ? (int) guess : last / 2;
    for (; first <= last; index = (first + last) >>> 1) {
      // a slot of another page must not lead out of the frame
      int from = Math.min(slot(slab, start, index - 1) >>> VALUE_BITS, keyBytes);
      int to = Math.clamp(slot(slab, start, index) >>> VALUE_BITS, from, keyBytes);
      int order = Keys.compare(slab, start + count * SLOT_BYTES + from, to - from, key);
      if (order == 0) {
        return index;
      } else if (order < 0) {
        first = index + 1;
      } else {
        last = index - 1;
      }
    }
    return -1;
  }

  /** Shows no keys, since it is logged. */
  @Override
  public String toString() {
    return "Page[table="
        + table
        + ", timestamp="
        + Long.toUnsignedString(timestamp)
        + ", entries="
        + count
        + ", frame="
        + frames[0]
        + "]";
  }
}
