// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.DocumentReader;
import io.tapdb.driver.internal.command.Batch;
import io.tapdb.driver.internal.stream.ChangeFeed;
import io.tapdb.driver.internal.wire.Await;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonDocument;

/**
 * The changes that a {@link TapWatch} asks for, in the order in which they were made.
 *
 * <p>After a failover or a broken connection the stream continues by itself on a suitable server,
 * and no event is missing or comes twice. If that fails too, the exception is thrown; the next call
 * tries it again. Any other error of the server ends the stream.
 *
 * <p>Only one thread at a time may read. {@link #close} may be called from any thread, and ends a
 * call that is waiting.
 *
 * @param <T> the type of the documents
 */
public final class TapChangeStream<T> implements Iterator<TapChange<T>>, AutoCloseable {
  private final ChangeFeed feed;
  private final DocumentReader<T> reader;
  private final Consumer<BsonDocument> acknowledging;
  private Batch batch;

  TapChangeStream(
      ChangeFeed feed,
      Batch first,
      DocumentReader<T> reader,
      Consumer<BsonDocument> acknowledging) {
    this.acknowledging = acknowledging;
    this.feed = feed;
    this.reader = reader;
    this.batch = first;
  }

  /** Waits for the next event; false if the stream has ended, see {@link #isExhausted}. */
  @Override
  public boolean hasNext() {
    while (!isExhausted()) {
      if (batch.hasNext()) {
        return true;
      }
      fetch();
    }
    return false;
  }

  /** Waits for the next event and returns it. */
  @Override
  public TapChange<T> next() {
    TapChange<T> next = hasNext() ? take() : null;
    if (next == null) {
      throw new NoSuchElementException("The change stream has ended.");
    }
    return next;
  }

  /** Returns the next event, or null if there is none within {@link TapWatch#maxAwaitTime}. */
  public TapChange<T> tryNext() {
    if (!isExhausted() && !batch.hasNext()) {
      fetch();
    }
    return !isExhausted() && batch.hasNext() ? take() : null;
  }

  /**
   * Returns the next events without blocking. The list is empty if there are none within {@link
   * TapWatch#maxAwaitTime}, or if the stream has ended. Only one batch may be requested at a time.
   */
  public CompletableFuture<List<TapChange<T>>> nextBatchAsync() {
    if (isExhausted() || batch.hasNext()) {
      return CompletableFuture.completedFuture(takeAll());
    }
    return feed.fetch(
        next -> {
          batch = next;
          return takeAll();
        });
  }

  /**
   * Whether no more events will come: the stream was closed, failed, or was ended by the server
   * after an event of the type {@code invalidate}.
   */
  public boolean isExhausted() {
    return feed.isClosed() || (!batch.hasNext() && feed.hasEnded());
  }

  /**
   * Returns the token of the place after everything that was returned, or null if none is known
   * yet. It also changes while there are no events, so store it after each {@link #tryNext}: the
   * token of an old event may no longer be in the oplog.
   */
  public BsonDocument resumeToken() {
    return feed.position().token();
  }

  /**
   * Stores the place of a stream that has a {@link TapWatch#name}: the next stream of that name
   * goes on after the events that this one has returned.
   *
   * @throws IllegalStateException if the stream has no name
   */
  public void acknowledge() {
    if (acknowledging == null) {
      throw new IllegalStateException("Only a change stream with a name can be acknowledged.");
    }
    BsonDocument token = resumeToken();
    if (token != null) {
      acknowledging.accept(token);
    }
  }

  private void fetch() {
    CompletableFuture<Batch> next = feed.fetch(Function.identity());
    try {
      batch = Await.on(next);
    } catch (CancellationException closed) {
      // another thread has closed the stream
    } catch (TapException failure) {
      if (!next.isCompletedExceptionally()) {
        // interrupted when the batch had already arrived: it has to come again
        feed.drop();
      }
      throw failure;
    }
  }

  private List<TapChange<T>> takeAll() {
    List<TapChange<T>> all = new ArrayList<>();
    while (!feed.isClosed() && batch.hasNext()) {
      all.add(take());
    }
    return all;
  }

  private TapChange<T> take() {
    TapChange<T> change = new TapChange<>(batch.next(DocumentReader.RAW), reader);
    BsonDocument token = change.resumeToken();
    if (token == null) {
      close();
      throw new TapException(
          "The event has no resume token: no stage of the pipeline may remove or change its _id.");
    }
    boolean isLast = !batch.hasNext() && batch.resumeToken() != null;
    feed.position().returned(isLast ? batch.resumeToken() : token);
    return change;
  }

  /** Ends the stream and frees its cursor on the server; {@link #resumeToken} can still be read. */
  @Override
  public void close() {
    feed.close();
  }
}
