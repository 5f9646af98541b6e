// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import io.tapdb.document.bson.FieldHeads.Head;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Copies some top-level fields out of one document after another. Belongs to one thread at a time.
 *
 * <p>It walks through a reused buffer, which it fills only where the walk goes. No slice of that
 * buffer leaves this class, and it parses only what has been copied with success.
 *
 * <p>The documents of a collection mostly have the same fields in the same order. So it predicts
 * each field's type and name from the field before, and only verifies them. The processor can then
 * go on to the next field without waiting for the end of a name to be found.
 */
public final class FieldPicker {
  public static final int MAX_NAMES = Long.SIZE - 1;

  private static final int MAX_READ_AHEAD = 4096;

  /** What is read of a field that is skipped: two words of its head, and a size. */
  private static final int SKIP_BYTES = 2 * Long.BYTES + Integer.BYTES;

  private final FieldHeads heads;
  private final Head start = Head.start();

  /** The walk ends when it has found the names with these bits. */
  private final long enough;

  private boolean hasGivenUp;
  private byte[] buffer = {};

  /**
   * Where the last copy into the buffer ended; beyond every offset if it was the document's end.
   */
  private int filled;

  private int walked;

  /** The head of the field that the walk has passed last. */
  private Head last;

  /** Where each picked field begins and ends. */
  private int[] picked = new int[8];

  private FieldPicker(Set<String> names, long enough) {
    this.heads = new FieldHeads(List.copyOf(names));
    this.enough = enough;
  }

  /** Picks the first field of each name, as a lookup finds it; for up to {@link #MAX_NAMES}. */
  public static FieldPicker ofFirst(Set<String> names) {
    return new FieldPicker(names, (1L << names.size()) - 1);
  }

  /** Also picks the fields that repeat a name, as a projection does. */
  public static FieldPicker ofAll(Set<String> names) {
    return new FieldPicker(names, -1);
  }

  /**
   * A new document with the fields in their order.
   *
   * @return null if the bytes are gone, or the documents' names have proved too many or too long
   */
  public Doc pick(ByteRanges document) {
    if (hasGivenUp) {
      return null;
    }
    int length = document.length();
    if (length + FieldHeads.MAX_LENGTH > buffer.length) {
      buffer = LargeBuffers.allocate(length + length / 4 + FieldHeads.MAX_LENGTH);
    }
    filled = 0;
    int offsets = walk(document, length);
    return offsets < 0 ? null : gather(offsets);
  }

  /** How far it went into the last document. */
  public int walked() {
    return walked;
  }

  /** Returns how many offsets it has noted in {@link #picked}, or -1. */
  private int walk(ByteRanges document, int length) {
    byte[] bytes = buffer;
    int offsets = 0;
    long found = 0;
    int at = Integer.BYTES;
    last = start;
    while (at < length - 1) {
      Head head = last.successor;
      if (!has(document, at, at + head.length + Integer.BYTES)) {
        return -1;
      }
      // a regular expression does not begin with its size
      if (!head.isAt(bytes, at) || head.type == BsonTypes.REGEX) {
        head = lookUp(document, at);
        if (head == null) {
          return -1;
        }
        last.successor = head;
      }
      last = head;
      int from = at;
      at += head.length;
      at += head.valueSize >= 0 ? head.valueSize : FieldCursor.varyingSize(head.type, bytes, at);
      if (head.bit != 0) {
        if (!has(document, from, at)) {
          return -1;
        }
        offsets = note(offsets, from, at);
        found |= head.bit;
        if (found == enough) {
          break;
        }
      }
      at = skipPredicted(at, Math.min(length - 1, filled - SKIP_BYTES));
    }
    walked = at;
    return offsets;
  }

  /** Most fields are passed in this loop, which makes no call and so stays in registers. */
  private int skipPredicted(int from, int limit) {
    byte[] bytes = buffer;
    Head passed = last;
    int at = from;
    while (at < limit) {
      Head head = passed.successor;
      if (head.stride == 0 || !head.beginsAt(bytes, at)) {
        break;
      }
      at += head.stride + (head.valueSize < 0 ? LittleEndian.getInt(bytes, at + head.length) : 0);
      passed = head;
    }
    last = passed;
    return at;
  }

  private Head lookUp(ByteRanges document, int at) {
    if (!has(document, at, document.length())) {
      return null;
    }
    Head head = heads.at(buffer, at);
    hasGivenUp = head == null;
    return head;
  }

  private boolean has(ByteRanges document, int from, int to) {
    return to <= filled || fill(document, from, to);
  }

  /** Reads ahead about as much as the last document has needed, or this one so far. */
  private boolean fill(ByteRanges document, int from, int to) {
    int begin = Math.max(from, filled);
    int end = Math.min(document.length(), to + Math.min(Math.max(walked, from), MAX_READ_AHEAD));
    filled = end == document.length() ? Integer.MAX_VALUE : end;
    return document.copy(begin, end, buffer);
  }

  private int note(int offsets, int from, int to) {
    if (offsets > 0 && picked[offsets - 1] == from) {
      picked[offsets - 1] = to;
      return offsets;
    }
    if (offsets == picked.length) {
      picked = Arrays.copyOf(picked, 2 * offsets);
    }
    picked[offsets] = from;
    picked[offsets + 1] = to;
    return offsets + 2;
  }

  private Doc gather(int offsets) {
    int length = Doc.EMPTY.length();
    for (int i = 0; i < offsets; i += 2) {
      length += picked[i + 1] - picked[i];
    }
    byte[] fields = LargeBuffers.allocate(length);
    LittleEndian.putInt(fields, 0, length);
    for (int i = 0, at = Integer.BYTES; i < offsets; i += 2) {
      System.arraycopy(buffer, picked[i], fields, at, picked[i + 1] - picked[i]);
      at += picked[i + 1] - picked[i];
    }
    return new Doc(fields);
  }
}
