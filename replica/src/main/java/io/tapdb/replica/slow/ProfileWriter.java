// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Writes;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.Workers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Writes operation records to {@code system.profile} on workers, in batches. A request waits for
 * its record without a thread, so there are no more waiting records than requests. Thread-safe.
 */
final class ProfileWriter {
  private record Waiting(Namespace into, Doc document, Runnable then) {}

  private final NodeData data;
  private final Profiles profiles;
  private final Workers workers;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private boolean writing;

  ProfileWriter(NodeData data, Profiles profiles, Workers workers) {
    this.data = data;
    this.profiles = profiles;
    this.workers = workers;
  }

  /**
   * Writes a record.
   *
   * @param then runs on a worker when readers see the record, or when it could not be written
   */
  void write(String database, Doc document, Runnable then) {
    synchronized (this) {
      waiting.add(new Waiting(Namespace.profile(database), document, then));
      if (writing) {
        return;
      }
      writing = true;
    }
    workers.execute(this::next);
  }

  private void next() {
    Namespace into;
    List<Waiting> batch = new ArrayList<>();
    synchronized (this) {
      if (waiting.isEmpty()) {
        writing = false;
        return;
      }
      into = waiting.peek().into();
      while (!waiting.isEmpty() && waiting.peek().into().equals(into)) {
        batch.add(waiting.remove());
      }
    }
    List<Doc> documents = batch.stream().map(Waiting::document).toList();
    // a failed profile write must not affect any operation
    Runnable done = () -> workers.execute(() -> release(batch));
    withData(() -> store(into, documents, done), done);
  }

  /** Runs a step, which has to lead to {@code done}; if it cannot run, that is called at once. */
  private void withData(Runnable step, Runnable done) {
    try {
      if (!data.use(step)) {
        done.run();
      }
    } catch (TapdbException refused) {
      done.run();
    }
  }

  private void release(List<Waiting> batch) {
    batch.forEach(each -> each.then().run());
    next();
  }

  /**
   * Writes them. Without the collection, the database is new or was dropped, and has the node's
   * usual level. If that is not off, the collection is created, but never a database for it.
   */
  private void store(Namespace into, List<Doc> documents, Runnable done) {
    if (data.engine().listings().isCapped(into)) {
      insert(into, documents, done);
      return;
    }
    String database = into.database();
    if (profiles.level(database) != Profiles.OFF) {
      profiles.forget(database);
    }
    if (profiles.level(database) == Profiles.OFF || !data.engine().listings().has(database)) {
      done.run();
      return;
    }
    Runnable insert = () -> withData(() -> insert(into, documents, done), done);
    data.engine()
        .catalogChanges()
        .create(
            into,
            Profiles.COLLECTION_OPTIONS,
            this::refuseIfLocked,
            WriteListener.of((made, at) -> workers.execute(insert), failure -> done.run()));
  }

  private void insert(Namespace into, List<Doc> documents, Runnable done) {
    data.engine()
        .writes()
        .insert(
            into,
            documents,
            false,
            new Writes.Call(this::refuseIfLocked, false),
            WriteListener.of((result, at) -> done.run(), failure -> done.run()));
  }

  /** Under the lock of {@code fsync} a write would wait, and with it reads and the unlocking. */
  private void refuseIfLocked() {
    if (data.engine().maintenance().holdsWrites()) {
      throw new TapdbException(
          ErrorCode.INTERRUPTED, "nothing is profiled while writes are locked");
    }
  }
}
