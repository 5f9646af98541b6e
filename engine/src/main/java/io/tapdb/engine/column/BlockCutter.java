// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Cuts rows in key order into blocks. A long series gets blocks of its own, and short ones share
 * one. No cut leaves a small rest, so a block that keeps getting late rows splits like a page of a
 * B-tree.
 */
final class BlockCutter {
  /** The weight of a row is its size, but at least this. So a block has at most 384 rows. */
  private static final int ROW_WEIGHT = 1024;

  /** A block ends with its series from this weight on, and anywhere at twice as much. */
  private static final int MIN_WEIGHT = 128 * ROW_WEIGHT;

  private static final int FULL_WEIGHT = 2 * MIN_WEIGHT;

  private record Piece(Slice slice, long seriesNumber, long weight) {
    Piece(Slice slice, long seriesNumber) {
      this(slice, seriesNumber, Math.max(slice.documentBytes(), (long) ROW_WEIGHT * slice.size()));
    }
  }

  private final BlockMerge.Output output;
  private final Deque<Piece> waiting = new ArrayDeque<>();
  private long weight;

  BlockCutter(BlockMerge.Output output) {
    this.output = output;
  }

  void add(Slice slice, long seriesNumber) {
    waiting.addLast(new Piece(slice, seriesNumber));
    weight += waiting.getLast().weight();
    while (weight > 2 * FULL_WEIGHT && waiting.size() > 1) {
      cut(null);
    }
  }

  /** Writes the rest; the last block gets that fence. */
  void finish(byte[] fence) {
    while (!waiting.isEmpty()) {
      cut(fence);
    }
  }

  /**
   * Writes one block. Unless the last fence is known, it leaves a piece from which to make its own.
   */
  private void cut(byte[] lastFence) {
    long max = weight <= FULL_WEIGHT + MIN_WEIGHT ? weight : FULL_WEIGHT;
    List<Piece> taken = new ArrayList<>();
    long filled = 0;
    boolean endsSeries = false;
    while (waiting.size() > (lastFence == null ? 1 : 0)
        && filled < max
        && !(endsSeries && filled >= MIN_WEIGHT && weight >= MIN_WEIGHT)) {
      Piece piece = take(max - filled);
      taken.add(piece);
      filled += piece.weight();
      endsSeries = !waiting.isEmpty() && waiting.getFirst().seriesNumber() != piece.seriesNumber();
    }
    if (waiting.isEmpty()) {
      write(taken, lastFence);
    } else {
      write(
          taken,
          endsSeries
              ? SeriesKey.after(taken.getLast().slice().series())
              : waiting.getFirst().slice().key(0));
    }
  }

  /** The next piece, or as much of it as fills the room. */
  private Piece take(long room) {
    Piece piece = waiting.removeFirst();
    weight -= piece.weight();
    Slice slice = piece.slice();
    long rows = Math.ceilDiv(room * slice.size(), piece.weight());
    if (rows >= slice.size()) {
      return piece;
    }
    waiting.addFirst(new Piece(slice.part((int) rows, slice.size()), piece.seriesNumber()));
    weight += waiting.getFirst().weight();
    return new Piece(slice.part(0, (int) rows), piece.seriesNumber());
  }

  private void write(List<Piece> pieces, byte[] fence) {
    BlockWriter block =
        new BlockWriter(pieces.stream().mapToInt(piece -> piece.slice().size()).sum());
    Piece last = null;
    for (Piece piece : pieces) {
      block.add(piece.slice(), piece.seriesNumber());
      if (last == null || last.seriesNumber() != piece.seriesNumber()) {
        output.countBlocks(piece.seriesNumber(), piece.slice().series(), 1);
      }
      last = piece;
    }
    output.block(fence, block.build());
  }
}
