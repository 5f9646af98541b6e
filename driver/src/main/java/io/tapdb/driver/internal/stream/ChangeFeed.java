// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.stream;

import io.tapdb.driver.TapTimeoutException;
import io.tapdb.driver.internal.command.Batch;
import io.tapdb.driver.internal.command.BatchSource;
import io.tapdb.driver.internal.wire.PendingCall;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.bson.BsonDocument;

/**
 * Fetches the batches of a change stream. If its cursor is lost, it opens another one at the {@link
 * StreamPosition}, once for each failure.
 *
 * <p>One caller at a time may fetch; {@link #close} may be called from any thread.
 */
public final class ChangeFeed {
  private final StreamPosition position;
  private final Server server;

  /** The cursor, or null if the next fetch has to open one. */
  private volatile BatchSource cursor;

  private volatile Fetch<?> inFlight;
  private volatile boolean closed;

  /** What the feed asks of the servers. */
  public interface Server {
    /** Opens a cursor with these options of the stage {@code $changeStream}. */
    PendingCall<Batch> open(BsonDocument options);

    /** Fetches what follows the first batch of a cursor. */
    BatchSource continuing(Batch first);
  }

  /** A feed that opens its cursor with the first fetch. */
  public ChangeFeed(StreamPosition position, Server server) {
    this.position = position;
    this.server = server;
  }

  /** Where the stream is. */
  public StreamPosition position() {
    return position;
  }

  /** Whether nothing more will come, because the server has ended the stream or it was closed. */
  public boolean hasEnded() {
    BatchSource open = cursor;
    return closed || (open != null && open.cursorId() == 0);
  }

  /** Whether it was closed, by the caller or by a failure that it cannot survive. */
  public boolean isClosed() {
    return closed;
  }

  /**
   * Fetches the next batch, which may be empty, and converts it. If the future is cancelled, the
   * same events come with the next fetch.
   */
  public <R> CompletableFuture<R> fetch(Function<Batch, R> maker) {
    Fetch<R> fetch = new Fetch<>(maker);
    inFlight = fetch;
    fetch.start();
    return fetch;
  }

  /** Gives up the cursor, so that the next fetch continues at the position. */
  public void drop() {
    BatchSource open = cursor;
    cursor = null;
    if (open != null) {
      open.close();
    }
  }

  /** Ends the stream and a fetch that is running. */
  public void close() {
    closed = true;
    Fetch<?> fetch = inFlight;
    if (fetch != null) {
      fetch.cancel(true);
    }
    drop();
  }

  /** A fetch, which may take two commands: a getMore that fails, and a new aggregate. */
  private final class Fetch<R> extends CompletableFuture<R> {
    private final Function<Batch, R> maker;
    private final AtomicBoolean decided = new AtomicBoolean();
    private volatile PendingCall<Batch> command;

    Fetch(Function<Batch, R> maker) {
      this.maker = maker;
    }

    void start() {
      BatchSource open = cursor;
      if (open == null) {
        open();
      } else {
        var unused = follow(open.fetch(true)).whenComplete(this::fetched);
      }
    }

    private void open() {
      var unused = follow(server.open(position.options())).whenComplete(this::opened);
    }

    private PendingCall<Batch> follow(PendingCall<Batch> next) {
      command = next;
      if (isDone()) {
        next.cancel(true);
      }
      return next;
    }

    private void fetched(Batch batch, Throwable failure) {
      if (failure == null) {
        position.arrived(batch);
        deliver(batch);
        return;
      }
      drop();
      if (isDone()) {
        return;
      }
      if (StreamPosition.isResumable(failure)) {
        open();
        return;
      }
      if (!(failure instanceof TapTimeoutException)) {
        closed = true;
      }
      fail(failure);
    }

    private void opened(Batch first, Throwable failure) {
      if (failure != null) {
        fail(failure);
        return;
      }
      position.opened(first);
      cursor = server.continuing(first);
      deliver(first);
    }

    /** Completes with the batch; if the caller has left, the batch has to come once more. */
    private void deliver(Batch batch) {
      boolean isWanted = decided.compareAndSet(false, true);
      if (closed || !isWanted) {
        drop();
      }
      if (!isWanted) {
        return;
      }
      try {
        complete(maker.apply(batch));
      } catch (RuntimeException failure) {
        completeExceptionally(failure);
      }
    }

    private void fail(Throwable failure) {
      if (decided.compareAndSet(false, true)) {
        completeExceptionally(failure);
      }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      if (!decided.compareAndSet(false, true)) {
        return false;
      }
      boolean cancelled = super.cancel(mayInterruptIfRunning);
      PendingCall<Batch> running = command;
      if (running != null) {
        running.cancel(true);
      }
      return cancelled;
    }
  }
}
