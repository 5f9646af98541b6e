// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.engine.SystemCollections;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.NodeLog;
import java.util.Map;
import java.util.function.Function;

/**
 * Keeps the users and roles in memory, so that logins and checks never read the data and go on
 * while those are closed. Thread-safe.
 *
 * <p>The engine notes each write to the system collections, whether a command, a direct write or
 * another member's entry made it. A rollback and an initial sync replace the engine. Either makes
 * the cache stale, and the next {@link #refresh} reads the documents that were written, or all of a
 * new engine.
 */
public final class UserDirectoryCache {
  private static final int LOG_MALFORMED = 7310601;

  private final NodeData data;
  private final NodeLog log;
  private volatile Loaded loaded;
  private volatile boolean hadAccounts;

  /** A directory, and from which state of which engine it was read. */
  private record Loaded(UserDirectory directory, SystemCollections source, long timestamp) {}

  /** Reads the users and roles of data that are open. */
  UserDirectoryCache(NodeData data, NodeLog log) {
    this.data = data;
    this.log = log;
    load(stored -> new UserDirectory(stored, 0), Map.of());
  }

  /** Throws if the users and roles are damaged. A node must not take that for having none. */
  public static void tryReading(Engine engine) {
    var unused =
        engine.system().read(Operation.UNSTOPPABLE, stored -> new UserDirectory(stored, 0));
  }

  /** The users and roles as they were last read. */
  public UserDirectory current() {
    return loaded.directory();
  }

  /** Whether there has been a user or a role since the process started. */
  public boolean hadAccounts() {
    return hadAccounts;
  }

  /** Whether the data may have other users or roles than {@link #current}. Cheap. */
  public boolean isStale() {
    Loaded last = loaded;
    SystemCollections source = data.engine().system();
    return source != last.source() || source.changedAfter(last.timestamp());
  }

  /** Follows the data if it is stale; may wait for the disk. */
  public void refresh() {
    if (isStale()) {
      reload(false);
    }
  }

  /** Reads all users and roles again in any case, unless the data are closed. */
  public void invalidate() {
    reload(true);
  }

  private synchronized void reload(boolean always) {
    if (always || isStale()) {
      UserDirectory before = current();
      long next = before.generation() + 1;
      Function<StoredDocuments, UserDirectory> reader =
          stored -> always ? new UserDirectory(stored, next) : before.at(stored, next);
      var unused = data.use(() -> load(reader, before.malformed()));
    }
  }

  private void load(Function<StoredDocuments, UserDirectory> reader, Map<String, String> reported) {
    SystemCollections source = data.engine().system();
    Loaded now =
        source.read(
            Operation.UNSTOPPABLE,
            stored -> new Loaded(reader.apply(stored), source, stored.timestamp()));
    if (!now.directory().isEmpty()) {
      hadAccounts = true;
    }
    loaded = now;
    now.directory()
        .malformed()
        .forEach(
            (document, error) -> {
              if (!reported.containsKey(document)) {
                log.warn(
                    NodeLog.Component.ACCESS,
                    LOG_MALFORMED,
                    "A stored user or role is malformed and counts as missing",
                    new DocWriter().put("document", document).put("error", error));
              }
            });
  }
}
