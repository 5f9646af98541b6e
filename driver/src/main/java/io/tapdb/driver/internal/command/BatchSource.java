// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.command;

import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.bson.FieldList;
import io.tapdb.driver.internal.topology.Dispatcher;
import io.tapdb.driver.internal.wire.CommandObserver;
import io.tapdb.driver.internal.wire.PendingCall;
import io.tapdb.driver.internal.wire.Reply;
import io.tapdb.driver.internal.wire.Request;
import io.tapdb.driver.internal.wire.ServerLink;
import java.util.List;
import java.util.function.Function;
import org.bson.Document;

/**
 * Fetches the batches of a cursor from its server.
 *
 * <p>One caller at a time may fetch; {@link #close} may be called from any thread.
 */
public final class BatchSource {
  private final Dispatcher dispatcher;
  private final String database;
  private final FieldList ofGetMore;
  private final ServerLink server;
  private final String collection;
  private final CommandObserver transaction;
  private volatile long cursorId;
  private volatile PendingCall<?> inFlight;

  /**
   * Continues after the first batch.
   *
   * @param transaction the transaction that the cursor belongs to, or null
   */
  public BatchSource(
      Dispatcher dispatcher,
      String database,
      FieldList ofGetMore,
      CommandObserver transaction,
      Batch first) {
    this.dispatcher = dispatcher;
    this.database = database;
    this.ofGetMore = ofGetMore;
    this.transaction = transaction;
    this.server = first.origin();
    this.collection = first.collection();
    this.cursorId = first.cursorId();
  }

  /** The cursor id; 0 once the server has no more. */
  public long cursorId() {
    return cursorId;
  }

  /** Fetches the next batch of a cursor that is not exhausted. */
  public PendingCall<Batch> fetch(boolean patient) {
    return fetch(patient, Function.<Batch>identity());
  }

  /** Fetches the next batch and converts it. */
  public <R> PendingCall<R> fetch(boolean patient, Function<Batch, R> maker) {
    CommandWriter getMore =
        CommandWriter.of("getMore", cursorId).string("collection", collection).fields(ofGetMore);
    Request request =
        Request.of(database, getMore.finish()).pinnedTo(server).observedBy(transaction);
    Function<Reply, R> reader = reply -> maker.apply(read(reply));
    PendingCall<R> call =
        patient ? dispatcher.sendUnbounded(request, reader) : dispatcher.send(request, reader);
    inFlight = call;
    return call;
  }

  private Batch read(Reply reply) {
    Batch batch = Batch.of(reply);
    if (batch.cursorId() == 0) {
      cursorId = 0;
    }
    return batch;
  }

  /**
   * Kills the cursor unless it is exhausted, without waiting for the reply: if that fails, the
   * server's idle timeout closes the cursor.
   */
  public void close() {
    long id = cursorId;
    cursorId = 0;
    if (id == 0) {
      return;
    }
    PendingCall<?> call = inFlight;
    if (call != null) {
      call.cancel(true);
    }
    Document kill = new Document("killCursors", collection).append("cursors", List.of(id));
    Request request = Request.of(database, CommandWriter.whole(kill)).pinnedTo(server);
    var unused = dispatcher.sendUnbounded(request, reply -> reply);
  }
}
