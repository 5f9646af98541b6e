// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.engine.searchindex.SearchCheckpoint;
import io.tapdb.engine.searchindex.SearchCounts;
import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.searchindex.SearchImport;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The search files of a node, which outlast each opening of its data. Thread-safe.
 *
 * <p>Copied files are ahead of the copied store. An engine would give them up as newer than its
 * data, so the indexer waits until the oplog has been applied that far.
 */
public final class NodeSearch {
  private static final int LOG_NOT_COPIED = 7316731;

  /** The files may have entries after one timestamp, from the history that leads to an entry. */
  private record Lead(long after, OpTime upTo) {}

  private final SearchIndexes.Setup setup;
  private final NodeLog log;
  private final AtomicBoolean hasSealed = new AtomicBoolean();
  private final Queue<SearchCheckpoint> checkpoints = new ConcurrentLinkedQueue<>();

  /** Null unless the files are ahead of the data. */
  private volatile Lead lead;

  NodeSearch(NodePorts ports, long heapBytes) {
    this.log = ports.log();
    this.setup =
        new SearchIndexes.Setup(
            ports.stores().searchFiles(),
            ports.stores().searchSettings(heapBytes),
            new SearchLog(log),
            new SearchCounts());
    try {
      setup.files().deleteStaged();
    } catch (IOException stays) {
      // that costs only room
    }
  }

  SearchIndexes.Setup setup() {
    return setup;
  }

  public SearchFiles files() {
    return setup.files();
  }

  /** A checkpoint that is closed with the node at the latest. */
  public SearchCheckpoint checkpoint(Engine engine, long id) {
    checkpoints.removeIf(SearchCheckpoint::isClosed);
    SearchCheckpoint made = engine.search().checkpoint(id);
    checkpoints.add(made);
    return made;
  }

  /** Deletes all indexes, while the data are closed. */
  void deleteAll() throws IOException {
    lead = null;
    for (String index : files().names()) {
      files().delete(index);
    }
  }

  /**
   * Puts copied indexes in place, after their store and while the data are closed.
   *
   * @param storeAt the newest entry in that store
   * @param at no entry after this one is in the indexes
   */
  public void install(List<SearchImport> copies, OpTime storeAt, OpTime at) {
    for (SearchImport copy : copies) {
      try (copy) {
        copy.install();
        lead = new Lead(storeAt.timestamp(), at);
      } catch (IOException failed) {
        notCopied(copy.index(), String.valueOf(failed.getMessage()));
      }
    }
  }

  /** Logs that an initial sync goes on without the files of an index. */
  public void notCopied(String index, String reason) {
    log.warn(
        NodeLog.Component.INITSYNC,
        LOG_NOT_COPIED,
        "The files of a search index were not copied; it is built instead",
        new DocWriter().put("files", index).put("reason", reason));
  }

  /**
   * Notes that the data have yet to reach an entry, after a healing or a restart in an initial
   * sync.
   */
  void catchesUp(Engine engine, OpTime until) {
    if (lead == null && !until.equals(OpTime.NULL) && !files().listed().isEmpty()) {
      lead = new Lead(engine.published().timestamp(), until);
    }
  }

  /**
   * Gives the indexer a turn, unless the files are ahead of the data.
   *
   * @return whether there is more to do at once
   */
  public boolean work(Engine engine, Oplog oplog, long nowMillis) {
    Lead ahead = lead;
    if (ahead != null) {
      if (ahead.upTo().isAfter(engine.published())) {
        return false;
      }
      if (!hasPassed(oplog, ahead.upTo())) {
        engine.search().discardAfter(ahead.after());
      }
      lead = null;
    }
    if (engine.flushed().equals(OpTime.NULL) && !hasSealed.getAndSet(true)) {
      // before the first flush, a new member gets only the oplog, and so no search files
      engine.maintenance().seal();
    }
    return engine.search().work(nowMillis);
  }

  /** A forced configuration can continue a set without entries that were committed. */
  private static boolean hasPassed(Oplog oplog, OpTime entry) {
    try {
      return oplog.has(entry);
    } catch (IOException unknown) {
      return false;
    }
  }

  void close() {
    checkpoints.forEach(SearchCheckpoint::close);
  }
}
