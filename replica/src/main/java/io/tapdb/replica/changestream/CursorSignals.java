// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Namespace;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;

/** Signals for tailable cursors that have reached the end of their data. */
public final class CursorSignals {
  private final NodeData data;
  private final TimeSignals times;

  public CursorSignals(NodeData data, TimeSignals times) {
    this.data = data;
    this.times = times;
  }

  /** Comes when the next entry of the oplog is on disk, where cursors read it. */
  public Signal oplog() {
    return callback -> {
      OpTime next = new OpTime(data.oplog().durable().timestamp() + 1, 0);
      data.waiters().await(next, callback);
      return () -> data.waiters().forget(callback);
    };
  }

  /**
   * Comes when a collection has changed.
   *
   * @param at which state of the data the cursor reads: unless it is the newest, the change has to
   *     be committed
   */
  public Signal collection(Namespace namespace, ReadAt at) {
    return at.isNewest() || namespace.isLocal()
        ? callback -> change(namespace, callback)
        : callback -> new CommittedChange(namespace, callback).begin();
  }

  private Runnable change(Namespace namespace, Runnable callback) {
    Runnable cancel = data.engine().reads().awaitChange(namespace, callback);
    if (cancel == null) {
      // the collection was dropped, which the cursor has to find out
      callback.run();
      return () -> {};
    }
    return cancel;
  }

  /** Waits for a change of a collection, and then until that is committed. */
  private final class CommittedChange {
    private final Namespace namespace;
    private final Runnable callback;
    private Runnable cancel = () -> {};
    private boolean cancelled;

    CommittedChange(Namespace namespace, Runnable callback) {
      this.namespace = namespace;
      this.callback = callback;
    }

    Runnable begin() {
      set(change(namespace, this::changed));
      if (newest() != 0 && !times.isCommitted(newest())) {
        changed();
      }
      return () -> set(null);
    }

    private long newest() {
      return data.engine().reads().newestChange(namespace);
    }

    private void changed() {
      // an earlier change may be committed long before the newest
      set(times.committedTowards(newest()).await(callback));
    }

    /** Replaces what is to be cancelled; null cancels everything. */
    private void set(Runnable next) {
      Runnable before;
      boolean tooLate;
      synchronized (this) {
        before = cancel;
        tooLate = cancelled && next != null;
        cancelled |= next == null;
        cancel = cancelled ? () -> {} : next;
      }
      before.run();
      if (tooLate) {
        next.run();
      }
    }
  }
}
