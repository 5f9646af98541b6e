// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link.cluster;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.link.run.Next;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.RunningOperation;
import java.util.function.Consumer;

/**
 * Gets a replica the feature level at which it can store that a link has an author at the origin.
 * While a member lacks that level, the replication goes on without, and the catalog is aligned once
 * all have it. Thread-safe.
 */
final class ForeignAuthors {
  private static final long RETRY_MILLIS = 2000;

  private final AccessControl access;
  private final FeatureLevels levels;
  private final NodeClock clock;
  private final Runnable wantCatalog;
  private volatile boolean isPostponed;
  private volatile long nextTryMillis;

  ForeignAuthors(
      AccessControl access, FeatureLevels levels, NodeClock clock, Runnable wantCatalog) {
    this.access = access;
    this.levels = levels;
    this.clock = clock;
    this.wantCatalog = wantCatalog;
  }

  boolean canBeStored() {
    return levels.isSettled(FeatureLevel.AUTHORS);
  }

  /** What the link does before it stores a definition with authors. */
  Next prepare() {
    boolean isWanted = access.isEnforced() || levels.current() >= FeatureLevel.AUTHORS;
    if (canBeStored() || isPostponed || !isWanted) {
      return Next.PROCEED;
    }
    return new Next.Await(
        then -> raise(() -> then.accept(Next.AGAIN), why -> then.accept(refused(why))));
  }

  private Next refused(RuntimeException why) {
    if (why instanceof TapdbException old && old.code() == ErrorCode.NOT_IMPLEMENTED) {
      isPostponed = true;
      return Next.AGAIN;
    }
    return new Next.Wait(RETRY_MILLIS, String.valueOf(why.getMessage()));
  }

  /** Tries again from time to time, if a member has lacked the level. */
  void catchUp() {
    if (!isPostponed || clock.millis() < nextTryMillis) {
      return;
    }
    nextTryMillis = Long.MAX_VALUE;
    raise(
        () -> {
          isPostponed = false;
          wantCatalog.run();
        },
        why -> nextTryMillis = clock.millis() + RETRY_MILLIS);
  }

  private void raise(Runnable then, Consumer<RuntimeException> refused) {
    Connection own = new Connection(Connection.UNNUMBERED, "cluster replication");
    RunningOperation operation = new RunningOperation(0, own, "admin", Doc.EMPTY, clock);
    levels.require(FeatureLevel.AUTHORS, "authors of links", operation, then, refused);
  }
}
