// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.OutputMonitor;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Runs pipelines that write their results on a {@link TestEngine}. */
final class OutputFixture implements OutputMonitor {
  static final Namespace TARGET = new Namespace("test", "t");

  private final Queue<Runnable> workers = new ArrayDeque<>();
  final TestEngine engine =
      new TestEngine(new StoreSettings(20_000, 60_000, 1 << 24, 20_000, 1000), workers);
  long inserted;
  long merged;
  long modified;

  /** Runs before each write of documents. */
  Runnable beforeWrite = () -> {};

  @Override
  public void admit(int documents, Runnable write, Consumer<RuntimeException> refuse) {
    try {
      beforeWrite.run();
    } catch (TapdbException refused) {
      refuse.accept(refused);
      return;
    }
    int logged = engine.log.size();
    write.run();
    if (engine.log.size() != logged) {
      throw new AssertionError("a portion was written by the thread that admitted it");
    }
  }

  @Override
  public void inserted(long documents) {
    inserted += documents;
  }

  @Override
  public void merged(long rows, long changed) {
    merged += rows;
    modified += changed;
  }

  /** Runs the pipeline over {@link TestEngine#COLL}; the last stage writes. */
  void run(String pipeline) {
    run(pipeline, Operation.UNSTOPPABLE);
  }

  /** Runs the pipeline over the documents {@code {_id: 0, row: ROW}} and so on. */
  void run(String pipeline, List<String> rows) {
    Namespace source = new Namespace("test", "rows");
    for (int i = 0; i < rows.size(); i++) {
      engine.insertInto(source, "{_id: " + i + ", row: " + rows.get(i) + "}");
    }
    run(source, pipeline, Operation.UNSTOPPABLE);
  }

  void run(String pipeline, Operation operation) {
    run(TestEngine.COLL, pipeline, operation);
  }

  private void run(Namespace source, String pipeline, Operation operation) {
    AggregateRequest request =
        new AggregateRequest(
            source,
            Json.parse("{p: " + pipeline + "}").get("p"),
            Value.MISSING,
            Json.parse("{hundred: 100}"),
            TestEngine.query("{}").options());
    List<RuntimeException> outcome = new ArrayList<>();
    engine
        .engine()
        .outputs()
        .run(
            request,
            new Writes.Call(operation, false),
            this,
            new WriteListener<>() {
              @Override
              public void committed(Boolean done, OpTime at) {
                outcome.add(null);
              }

              @Override
              public void failed(RuntimeException failure) {
                outcome.add(failure);
              }
            });
    while (!workers.isEmpty()) {
      workers.remove().run();
    }
    if (outcome.size() != 1) {
      throw new AssertionError("there are " + outcome.size() + " answers");
    }
    if (outcome.getFirst() != null) {
      throw outcome.getFirst();
    }
  }

  /** All documents of the target in the order of their ids. */
  List<String> target() {
    FindRequest all = FindRequest.of(TARGET, Doc.EMPTY, TestEngine.query("{}").options());
    return engine.find(all.withSort(Json.parse("{_id: 1}")));
  }

  /** The names of existing collections with unfinished results. */
  Set<String> unfinished() {
    Set<String> names = new TreeSet<>();
    for (TestEngine.Logged entry : engine.log) {
      Value made = new Doc(entry.entry()).get("o").doc().get("create");
      if (made.isString()) {
        Namespace namespace = new Namespace("test", made.string());
        if (namespace.isUnfinishedOutput()
            && engine.engine().listings().indexesOf(namespace) != null) {
          names.add(made.string());
        }
      }
    }
    return names;
  }
}
