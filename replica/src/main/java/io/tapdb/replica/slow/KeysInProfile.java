// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Engine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.replica.identity.StagedUsers;
import io.tapdb.replica.port.NodeLog;
import java.util.Optional;

/**
 * Deletes the entries with password keys from {@code admin.system.profile}. Version 0.7.0 wrote
 * them if it profiled a move, and monitoring users may read that collection.
 */
public final class KeysInProfile {
  private static final int LOG_KEPT = 7310609;
  private static final Namespace PROFILE = Namespace.profile(StagedUsers.DATABASE);

  private KeysInProfile() {}

  /** Looks for such entries, as a node does once when it starts. */
  public static void delete(Engine engine, NodeLog log) {
    if (!engine.listings().isCapped(PROFILE)) {
      return;
    }
    DocWriter ids = new DocWriter().open("_id").openArray("$in");
    boolean hasAny = false;
    try (QueryCursor entries =
        engine.reads().find(matching(Doc.EMPTY), false, Operation.UNSTOPPABLE)) {
      for (Optional<Doc> entry = entries.nextDocument(Operation.UNSTOPPABLE);
          entry.isPresent();
          entry = entries.nextDocument(Operation.UNSTOPPABLE)) {
        if (PasswordKeys.areIn(entry.get())) {
          ids.add(entry.get().get("_id"));
          hasAny = true;
        }
      }
    }
    if (hasAny) {
      engine
          .writes()
          .delete(
              matching(ids.close().close().build()),
              true,
              new Writes.Call(Operation.UNSTOPPABLE, false),
              WriteListener.of((deleted, at) -> {}, failure -> warn(log, failure)));
    }
  }

  private static FindRequest matching(Doc filter) {
    return FindRequest.of(PROFILE, filter, new FindRequest.Options(false, false, true, 0));
  }

  private static void warn(NodeLog log, RuntimeException failure) {
    log.warn(
        NodeLog.Component.ACCESS,
        LOG_KEPT,
        "admin.system.profile has password keys that could not be deleted; drop that collection",
        new DocWriter().put("error", String.valueOf(failure.getMessage())));
  }
}
