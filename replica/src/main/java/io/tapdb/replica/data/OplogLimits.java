// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Engine;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.write.WriteListener;
import java.util.List;

/**
 * The limits of the oplog: its size, and the minimum retention of its entries, which takes
 * precedence. A size that was set by command is stored with the data and survives a restart.
 *
 * @param maxBytes beyond this size the oldest segments are dropped
 * @param minRetentionHours entries younger than this are kept in any case
 */
public record OplogLimits(long maxBytes, double minRetentionHours) {
  private static final Namespace HOME = new Namespace("local", "system.oplog");
  private static final String ID = "limits";
  private static final String SIZE = "maxBytes";
  private static final FindRequest.Options OPTIONS =
      new FindRequest.Options(false, false, true, 1 << 20);

  /** These limits with the size that was set by command, if there is one. */
  public OplogLimits withStoredSize(Engine engine) {
    return engine
        .reads()
        .findOne(target(), false, Operation.UNSTOPPABLE)
        .map(stored -> new OplogLimits(Numbers.toLong(stored.get(SIZE)), minRetentionHours))
        .orElse(this);
  }

  /** Stores the size for the next start. */
  public void storeSize(Engine engine, Operation operation, WriteListener<UpdateResult> listener) {
    Doc document = new DocWriter().put("_id", ID).put(SIZE, maxBytes).build();
    engine
        .writes()
        .update(
            new UpdateStatement(target(), Value.of(document), List.of(), false, true),
            new Writes.Call(operation, false),
            listener);
  }

  private static FindRequest target() {
    return FindRequest.of(HOME, new DocWriter().put("_id", ID).build(), OPTIONS);
  }
}
