// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.searchindex.SearchFileName;
import io.tapdb.engine.searchindex.SearchImport;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.EntriesFile;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Copies the search indexes of a source one by one, after its store, so that they are as fresh as
 * can be. An index that is damaged, refused or without room is left out, and the member builds it.
 * Confined to the {@link SyncLoop}.
 */
final class SearchCopy {
  private static final int MOST_CHUNK_BYTES = 2 << 20;
  private static final long ANSWER_MILLIS = 30_000;
  private static final int MAX_REFUSALS = 60;

  /** Receives the progress and the outcome. */
  interface Listener {
    void received(int bytes);

    void moved();

    /** The source has not answered as it should; {@link SearchCopy#go} resumes. */
    void interrupted(String reason);

    /** Each index is copied or left out. */
    void searchCopied();
  }

  /** The verified indexes, which have no entry after {@code at}. */
  record Result(List<SearchImport> indexes, OpTime at) {}

  private final SyncRepairContext context;
  private final PeerCalls calls;
  private final CopyRun store;
  private final Listener listener;
  private final CopyWindow window;
  private final List<SearchImport> copied = new ArrayList<>();
  private final Set<ChunkQueue.Chunk> asked = new LinkedHashSet<>();

  /** The indexes that are not begun. */
  private final NavigableMap<String, List<ChunkQueue.File>> waiting = new TreeMap<>();

  private boolean needsList;
  private OpTime at = OpTime.NULL;
  private InitialSyncStatus.Progress ofCopied = InitialSyncStatus.Progress.NONE;

  /** The index in progress, or null. */
  private SearchImport target;

  private ChunkQueue queue;
  private int refusals;

  /** Replies to the requests of earlier rounds are dropped. */
  private int round;

  SearchCopy(SyncRepairContext context, PeerCalls calls, CopyRun store, Listener listener) {
    this.context = context;
    this.calls = calls;
    this.store = store;
    this.listener = listener;
    this.window = context.copyWindow(store.source(), MOST_CHUNK_BYTES);
    this.needsList = store.opened().offersSearchFiles();
  }

  InitialSyncStatus.Progress progress() {
    List<ChunkQueue.File> unbegun = waiting.values().stream().flatMap(List::stream).toList();
    InitialSyncStatus.Progress others =
        ofCopied.plus(InitialSyncStatus.Progress.checked(unbegun, 0));
    return target == null ? others : others.plus(queue.progress(0));
  }

  /** Begins, or resumes after an interruption. */
  void go() {
    round++;
    asked.forEach(chunk -> queue.giveBack(chunk));
    asked.clear();
    if (needsList) {
      ask(CheckpointRequests.searchFiles(store.opened().id()), this::listed);
    } else {
      goOn();
    }
  }

  private void listed(Doc reply) {
    CheckpointRequests.Opened offered = CheckpointRequests.Opened.read(reply);
    needsList = false;
    at = Collections.max(List.of(at, offered.at()));
    waiting.putAll(SearchFileName.byIndex(offered.files(), ChunkQueue.File::name));
    copied.forEach(index -> waiting.remove(index.index()));
    goOn();
  }

  private void goOn() {
    while (target == null && !waiting.isEmpty()) {
      Map.Entry<String, List<ChunkQueue.File>> next = waiting.pollFirstEntry();
      begin(next.getKey(), next.getValue());
    }
    if (target == null) {
      listener.searchCopied();
      return;
    }
    while (window.hasRoom(asked)) {
      ChunkQueue.Chunk chunk = queue.poll(window.chunkBytes());
      if (chunk == null) {
        return;
      }
      asked.add(chunk);
      long askedNanos = context.ports().clock().nanos();
      ask(
          CheckpointRequests.read(store.opened().id(), chunk),
          reply -> arrived(chunk, askedNanos, reply));
    }
  }

  private void begin(String index, List<ChunkQueue.File> files) {
    try {
      requireRoom(files.stream().mapToLong(ChunkQueue.File::bytes).sum());
      queue = new ChunkQueue(files, file -> 0);
      target =
          new SearchImport(
              context.data().search().files(),
              index,
              files.stream()
                  .map(file -> new Checkpoint.FileInfo(file.name(), file.bytes()))
                  .toList());
    } catch (IOException failed) {
      leaveOut(index, failed);
    }
  }

  /** The data come first: a file of entries takes its size again when it becomes a store. */
  private void requireRoom(long bytes) throws IOException {
    long ofStore = store.opened().format().equals(EntriesFile.FORMAT) ? store.opened().bytes() : 0;
    if (!context.data().search().files().hasRoomFor(bytes + ofStore)) {
      throw new IOException("the disk has no room for them");
    }
  }

  private void ask(Doc request, Consumer<Doc> replied) {
    int mine = round;
    calls.ask(
        store.source(),
        request,
        ANSWER_MILLIS,
        reply -> {
          if (mine == round) {
            replied.accept(reply);
          }
        },
        failure -> {
          if (mine == round) {
            failed(failure);
          }
        });
  }

  private void arrived(ChunkQueue.Chunk chunk, long askedNanos, Doc reply) {
    listener.received(chunk.bytes());
    window.arrived(askedNanos, context.ports().clock().nanos());
    byte[] content = CheckpointRequests.content(reply, chunk.bytes());
    if (content == null) {
      failed(
          new PeerCalls.Failure(
              ErrorCode.CHECKSUM_MISMATCH.code(), "a chunk of " + chunk.file() + " is damaged"));
      return;
    }
    asked.remove(chunk);
    try {
      write(queue.arrived(chunk, content));
    } catch (IOException failed) {
      leaveOut(target.index(), failed);
    }
    listener.moved();
    goOn();
  }

  private void write(List<ChunkQueue.Arrived> ready) throws IOException {
    for (ChunkQueue.Arrived each : ready) {
      target.append(each.chunk().file(), each.content(), each.content().length);
      queue.written(each.chunk());
      refusals = 0;
    }
    if (queue.isDone()) {
      ofCopied = ofCopied.plus(queue.progress(0));
      copied.add(target);
      target = null;
    }
  }

  /** A silent source is waited for as during the copy of the store, which needs its answer too. */
  private void failed(PeerCalls.Failure failure) {
    round++;
    boolean isGone = failure.code() == ErrorCode.CURSOR_NOT_FOUND.code();
    if ((isGone && needsList) || (failure.code() != 0 && ++refusals >= MAX_REFUSALS)) {
      context.data().search().notCopied("all that are left", failure.reason());
      dropUnfinished(false);
      listener.searchCopied();
      return;
    }
    if (isGone) {
      // the source has restarted, and may have other files by now
      dropUnfinished(true);
    }
    listener.interrupted(failure.reason());
  }

  private void leaveOut(String index, IOException why) {
    dropTarget();
    context.data().search().notCopied(index, String.valueOf(why.getMessage()));
    if (why instanceof DamagedFileException damaged) {
      calls.ask(
          store.source(),
          CheckpointRequests.verify(damaged.file()),
          ANSWER_MILLIS,
          reply -> {},
          failure -> {});
    }
  }

  private void dropUnfinished(boolean listsAgain) {
    dropTarget();
    waiting.clear();
    needsList = listsAgain;
  }

  private void dropTarget() {
    round++;
    asked.clear();
    if (target != null) {
      target.close();
      target = null;
    }
  }

  /** Hands the copied indexes over to the caller. */
  Result take() {
    Result result = new Result(List.copyOf(copied), at);
    copied.clear();
    return result;
  }

  /** Ends the copy, and deletes what has not been taken. */
  void discard() {
    dropUnfinished(false);
    take().indexes().forEach(SearchImport::close);
  }
}
