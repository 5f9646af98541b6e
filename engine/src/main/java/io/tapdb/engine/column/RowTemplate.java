// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import io.tapdb.document.bson.Doc;
import io.tapdb.invariant.io.LargeBuffers;

/**
 * A document with gaps for its values. Neighbouring rows mostly share one, so names and lengths are
 * written once.
 */
final class RowTemplate {
  private record Gap(Column column, int at, int length) {}

  private final Block block;
  private final int[] shape;
  private final Gap[] gaps;
  private final byte[] bytes;
  private int gapCount;

  RowTemplate(Block block, int[] shape, int row) {
    this.block = block;
    this.shape = shape;
    this.gaps = new Gap[shape.length];
    ByteSink out = new ByteSink(24 * shape.length);
    writeDocument(row, 0, Column.ROOT, out);
    this.bytes = out.toByteArray();
  }

  /** Writes the fields that have one parent, and returns the place in the shape after them. */
  private int writeDocument(int row, int from, int parent, ByteSink out) {
    int begin = out.beginDocument();
    int next = from;
    while (next < shape.length && block.column(shape[next]).parent == parent) {
      int number = shape[next++];
      Column column = block.column(number);
      out.put(block.bytes(), column.headAt, column.headLength);
      if (column.layout == Layout.NESTED) {
        next = writeDocument(row, next, number, out);
      } else {
        int length = column.length(column.indexOf(row));
        gaps[gapCount++] = new Gap(column, out.skip(length), length);
      }
    }
    out.endDocument(begin);
    return next;
  }

  boolean fits(int[] ofRow, int row) {
    boolean fits = ofRow == shape;
    for (int i = 0; fits && i < gapCount; i++) {
      Column column = gaps[i].column();
      fits =
          column.layout != Layout.BYTES || column.length(column.indexOf(row)) == gaps[i].length();
    }
    return fits;
  }

  Doc filled(int row) {
    byte[] document = LargeBuffers.copyOf(bytes, bytes.length);
    for (int i = 0; i < gapCount; i++) {
      Column column = gaps[i].column();
      column.write(column.indexOf(row), document, gaps[i].at());
    }
    return new Doc(document);
  }
}
