// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.Operation;
import io.tapdb.engine.Engine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.undo.log.UndoSettings;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.level.StoredLevel;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Turns undo on in a set that is being initiated. Every member copies these entries, so unlike a
 * later rise of the feature level, they need not wait for a majority.
 */
record FirstUndo(NodeData data, Executor workers, Consumer<RuntimeException> failed) {
  /** Raises the feature level, writes the settings, and passes on the last entry. */
  void write(Consumer<OpTime> done) {
    onData(
        engine -> {
          data.levels().raiseData(FeatureLevel.UNDO);
          engine
              .writes()
              .update(
                  StoredLevel.raiseTo(FeatureLevel.UNDO, engine.published().timestamp()),
                  new Writes.Call(Operation.UNSTOPPABLE, false),
                  WriteListener.of((result, at) -> enable(done), failed));
        });
  }

  private void enable(Consumer<OpTime> done) {
    onData(
        engine ->
            engine
                .undo()
                .configure(
                    never -> UndoSettings.OF_NEW_SETS,
                    Operation.UNSTOPPABLE,
                    WriteListener.of((settings, at) -> done.accept(at), failed)));
  }

  /** The data of a node that is in no set yet close only when it ends. */
  private void onData(Consumer<Engine> step) {
    workers.execute(() -> data.use(() -> step.accept(data.engine())));
  }
}
