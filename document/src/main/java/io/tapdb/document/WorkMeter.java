// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldName;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.WalkedFields;
import io.tapdb.document.io.SideCall;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Adds up the work of an operation, and checks for interruption after about every millisecond of
 * it. Work is counted where all operators pass: when a value is read, compared or written, in
 * proportion to its size. So a product of two sizes that a client controls is noticed, whichever
 * loops multiply them, while a small request never reaches a check.
 *
 * <p>Not synchronized: threads that share it may lose some of the count, which only delays a check.
 */
public final class WorkMeter {
  /** For the node's internal work. It counts nothing, so any number of threads can share it. */
  public static final WorkMeter NONE = new WorkMeter(null);

  /** Work is measured in bytes that are looked at one by one. */
  private static final int BETWEEN_CHECKS = 1 << 16;

  private static final int STEP = BETWEEN_CHECKS / 128;
  private static final int START_OF_PASS = 32;

  /** Beside this much work, a thread costs next to nothing. */
  private static final int LONG_CALL = 8 * BETWEEN_CHECKS;

  /** A pass skips or copies most bytes in bulk. */
  private static final int BYTES_PER_UNIT = 4;

  /** A shorter document is simply scanned for a field. */
  private static final int NARROW_BYTES = 256;

  /** So are the first fields of a longer one, which are all that most have. */
  private static final int FEW_FIELDS = 16;

  /** The same in a document that is too long for {@link WalkedFields}. */
  private static final int FIRST_FIELDS = 256;

  private final Operation operation;
  private long work;
  private long checkedWork;
  private volatile WideDocuments wide;

  /** Null while a thread is using it, and before the first one has. */
  private final AtomicReference<WalkedFields> walked = new AtomicReference<>();

  /** How many more checks may pass before the work counts as long; negative for any number. */
  private int checksLeft = -1;

  public WorkMeter(Operation operation) {
    this.operation = operation;
  }

  /** Counts work on this many single bytes. */
  public void count(long bytes) {
    if (operation != null) {
      work += bytes;
      if (work >= BETWEEN_CHECKS) {
        check();
      }
    }
  }

  /** Apart from {@link #count}, which the compiler copies into every loop. */
  private void check() {
    checkedWork += work;
    work = 0;
    if (checksLeft == 0) {
      throw WouldBlock.INSTANCE;
    }
    checksLeft -= checksLeft > 0 ? 1 : 0;
    operation.checkForInterrupt();
    operation.giveWay();
  }

  /** Until {@link #removeLimit}, work beyond about that many checks throws {@link WouldBlock}. */
  public void limit(int checks) {
    if (operation != null) {
      checksLeft = checks;
    }
  }

  public void removeLimit() {
    limit(-1);
  }

  /** Throws {@link WouldBlock} under a {@link #limit}; before work of unknown length. */
  public void requireTime() {
    if (checksLeft >= 0) {
      throw WouldBlock.INSTANCE;
    }
  }

  /** Counts a step that may take some microseconds. */
  public void step() {
    count(STEP);
  }

  /** Counts one pass over a value of this size, to find a field in it, compare it or copy it. */
  public void pass(long bytes) {
    count(START_OF_PASS + bytes / BYTES_PER_UNIT);
  }

  /**
   * Finds a field as {@link Doc#get(String)} does, and counts that. It is for lookups whose number
   * a client controls: many in a wide document take time in proportion to their number. A caller
   * that finds a document counts what it does with that.
   */
  public Value field(Doc document, String name) {
    if (document.length() >= NARROW_BYTES) {
      return fieldOfLong(document.holderOf(name), name, null);
    }
    pass(document.length());
    return document.get(name);
  }

  /** The same, but faster for a name that is used often. */
  public Value field(Doc document, FieldName name) {
    if (document.length() >= NARROW_BYTES) {
      return fieldOfLong(document.holderOf(name.text()), name.text(), name);
    }
    pass(document.length());
    return document.get(name);
  }

  /** The value at a path as {@link FieldPath#valueIn} has it, found by {@link #field}. */
  public Value at(Doc document, FieldPath path) {
    Value value = field(document, path.first());
    for (int i = 1; i < path.size(); i++) {
      value = value.isDocument() ? field(value.doc(), path.part(i)) : Value.MISSING;
    }
    return value;
  }

  private Value fieldOfLong(Doc document, String name, FieldName prepared) {
    FieldCursor field = document.fields();
    long names = 0;
    for (int seen = 0; field.next(); seen++) {
      names += field.nameLength();
      if (seen == FEW_FIELDS
          && document.bytes().length <= WalkedFields.MAX_BYTES
          && operation != null) {
        int searched = field.elementStart() - document.offset();
        return walkedField(document, searched, prepared == null ? new FieldName(name) : prepared);
      }
      Value indexed = seen == FIRST_FIELDS ? indexed(document, name) : null;
      if (indexed != null) {
        return counted(indexed, names + name.length());
      }
      if (prepared == null ? field.nameIs(name) : prepared.isOf(field)) {
        return counted(field.value(), seen < FIRST_FIELDS ? names : document.length());
      }
    }
    pass(document.length());
    return Value.MISSING;
  }

  private Value walkedField(Doc document, int searched, FieldName name) {
    pass(document.length());
    WalkedFields known = walked.getAndSet(null);
    known = known == null ? new WalkedFields() : known;
    Value found = known.find(document, searched, name);
    walked.setRelease(known);
    return found;
  }

  private Value counted(Value found, long scanned) {
    pass(scanned + (found.isDocument() ? 0 : found.length()));
    return found;
  }

  private Value indexed(Doc document, String name) {
    if (operation == null) {
      return null;
    }
    WideDocuments known = wide;
    if (known == null) {
      known = new WideDocuments(operation, this);
      wide = known;
    }
    return known.find(document, name);
  }

  /** All the work that it has counted. */
  public long total() {
    return checkedWork + work;
  }

  /** Checks at once, as after work that may take milliseconds. */
  public void checkNow() {
    count(BETWEEN_CHECKS);
  }

  /** Counts work in advance, so that an operation with only a few checks gives up before it. */
  public void expect(long estimate) {
    for (long left = estimate; left >= BETWEEN_CHECKS; left -= BETWEEN_CHECKS) {
      checkNow();
    }
  }

  /** Whether {@link #call} takes a thread for this much work. */
  public boolean isLong(long estimate) {
    return operation != null && estimate >= LONG_CALL;
  }

  /**
   * Makes a call of a library that cannot be interrupted. A long one runs as a {@link SideCall}, so
   * it must not change what the operation goes on to use after a failure.
   *
   * @param estimate its work, in the unit of {@link #count}
   */
  public <T> T call(long estimate, Supplier<T> call) {
    if (!isLong(estimate)) {
      return call.get();
    }
    expect(estimate);
    return SideCall.run(call, operation::checkForInterrupt);
  }

  /** The same order, with each comparison counted. */
  public Comparator<Value> counting(Comparator<Value> order) {
    return (a, b) -> {
      pass((long) a.length() + b.length());
      return order.compare(a, b);
    };
  }
}
