// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.Workers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Writes operation records to {@code system.profile} asynchronously, in batches. If too many
 * records wait, the newest are dropped. Thread-safe.
 */
final class ProfileWriter {
  private static final int MAX_WAITING = 1000;
  private static final int MAX_WAITING_BYTES = 8 << 20;

  private record Waiting(Namespace into, Doc document) {}

  private final NodeData data;
  private final Profiles profiles;
  private final Workers workers;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private boolean writing;

  ProfileWriter(NodeData data, Profiles profiles, Workers workers) {
    this.data = data;
    this.profiles = profiles;
    this.workers = workers;
  }

  void write(String database, Doc document) {
    synchronized (this) {
      if (waiting.size() >= MAX_WAITING || waitingBytes + document.length() > MAX_WAITING_BYTES) {
        return;
      }
      waiting.add(new Waiting(Namespace.profile(database), document));
      waitingBytes += document.length();
      if (writing) {
        return;
      }
      writing = true;
    }
    workers.execute(this::next);
  }

  private void next() {
    Namespace into;
    List<Doc> documents = new ArrayList<>();
    synchronized (this) {
      if (waiting.isEmpty()) {
        writing = false;
        return;
      }
      into = waiting.peek().into();
      while (!waiting.isEmpty() && waiting.peek().into().equals(into)) {
        Doc document = waiting.remove().document();
        waitingBytes -= document.length();
        documents.add(document);
      }
    }
    boolean open = data.use(() -> insert(into, documents));
    if (!open) {
      workers.execute(this::next);
    }
  }

  /**
   * Writes them, unless the collection was dropped with its database, which ends profiling there.
   */
  private void insert(Namespace into, List<Doc> documents) {
    if (!data.engine().listings().isCapped(into)) {
      profiles.level(into.database(), Profiles.OFF);
      workers.execute(this::next);
      return;
    }
    data.engine()
        .writes()
        .insert(
            into, documents, false, new Writes.Call(Operation.UNSTOPPABLE, false), new Written());
  }

  private final class Written implements WriteListener<InsertResult> {
    @Override
    public void committed(InsertResult result, OpTime at) {
      workers.execute(ProfileWriter.this::next);
    }

    @Override
    public void failed(RuntimeException failure) {
      // a failed profile write must not affect any operation
      workers.execute(ProfileWriter.this::next);
    }
  }
}
