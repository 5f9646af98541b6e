// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The chunks of some files that still have to be copied; pure bookkeeping. Chunks are requested in
 * order, from several files in turn, and may arrive in any order. They are released for writing in
 * order, so that each file is always complete up to some offset.
 */
final class ChunkQueue {
  /** A file to copy. */
  record File(String name, long bytes) {}

  /** A chunk of a file. */
  record Chunk(String file, long offset, int bytes) {}

  /** A chunk that has arrived, with its content. */
  record Arrived(Chunk chunk, byte[] content) {}

  /** How many chunks may wait for an earlier one. */
  private static final int MAX_EARLY = 16;

  /** How many files are copied concurrently. */
  private static final int WIDTH = 4;

  /** A file in progress, and the offset of its next chunk. */
  private static final class Reading {
    final File file;
    long next;

    Reading(File file, long next) {
      this.file = file;
      this.next = next;
    }
  }

  private final Deque<File> unbegun = new ArrayDeque<>();
  private final Deque<Chunk> returned = new ArrayDeque<>();
  private final Map<String, Long> lengths = new HashMap<>();
  private final Map<String, Long> passedOn = new HashMap<>();
  private final Map<String, TreeMap<Long, Arrived>> early = new HashMap<>();
  private final int files;
  private final long bytes;
  private final Deque<Reading> begun = new ArrayDeque<>();
  private final long bytesKept;
  private long bytesDone;
  private int filesDone;
  private int waitingEarly;

  /**
   * Creates a queue.
   *
   * @param have how many bytes of a file exist already, from its beginning
   */
  ChunkQueue(List<File> files, ToLongFunction<String> have) {
    this.files = files.size();
    this.bytes = files.stream().mapToLong(File::bytes).sum();
    for (File file : files) {
      long there = Math.min(have.applyAsLong(file.name()), file.bytes());
      lengths.put(file.name(), file.bytes());
      passedOn.put(file.name(), there);
      bytesDone += there;
      if (there == file.bytes()) {
        filesDone++;
      } else {
        unbegun.add(file);
      }
    }
    this.bytesKept = bytesDone;
  }

  /** The next chunk to request, of that size if it is new; null if there is none at the moment. */
  Chunk poll(int chunkBytes) {
    if (!returned.isEmpty()) {
      return returned.poll();
    }
    if (waitingEarly >= MAX_EARLY) {
      return null;
    }
    while (begun.size() < WIDTH && !unbegun.isEmpty()) {
      File file = unbegun.remove();
      begun.add(new Reading(file, passedOn.get(file.name())));
    }
    Reading turn = begun.poll();
    return turn == null ? null : next(turn, chunkBytes);
  }

  private Chunk next(Reading turn, int chunkBytes) {
    long left = turn.file.bytes() - turn.next;
    Chunk chunk = new Chunk(turn.file.name(), turn.next, (int) Math.min(chunkBytes, left));
    turn.next += chunk.bytes();
    if (left > chunk.bytes()) {
      begun.add(turn);
    }
    return chunk;
  }

  /** Puts back a chunk whose request failed. */
  void giveBack(Chunk chunk) {
    returned.add(chunk);
  }

  /** Accepts a chunk; returns the chunks that can be written now, in order. */
  List<Arrived> arrived(Chunk chunk, byte[] content) {
    TreeMap<Long, Arrived> waiting = early.computeIfAbsent(chunk.file(), file -> new TreeMap<>());
    waiting.put(chunk.offset(), new Arrived(chunk, content));
    waitingEarly++;
    List<Arrived> ready = new ArrayList<>();
    long end = passedOn.get(chunk.file());
    while (!waiting.isEmpty() && waiting.firstKey() == end) {
      Arrived first = waiting.pollFirstEntry().getValue();
      ready.add(first);
      waitingEarly--;
      end += first.chunk().bytes();
    }
    return ready;
  }

  /** Records that a chunk was written; true if its file is complete now. */
  boolean written(Chunk chunk) {
    long end = chunk.offset() + chunk.bytes();
    passedOn.put(chunk.file(), end);
    bytesDone += chunk.bytes();
    boolean complete = end == lengths.get(chunk.file());
    if (complete) {
      filesDone++;
    }
    return complete;
  }

  boolean isDone() {
    return filesDone == files;
  }

  InitialSyncStatus.Progress progress(long retries) {
    return new InitialSyncStatus.Progress(
        files, filesDone, bytes, bytesDone, bytesKept, 0, retries, inFlight());
  }

  /** The files in progress. */
  private List<InitialSyncStatus.FileProgress> inFlight() {
    List<InitialSyncStatus.FileProgress> some = new ArrayList<>();
    for (Reading each : begun) {
      String name = each.file.name();
      some.add(new InitialSyncStatus.FileProgress(name, each.file.bytes(), passedOn.get(name)));
    }
    return some;
  }
}
