// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.oplog.OpTime;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Receives the outcome of a write; called once, on any thread that happened to do the work, so it
 * must not block.
 *
 * @param <R> the type of the answer
 */
public interface WriteListener<R> {
  /**
   * The write is visible to readers and in the log, but may not be durable yet.
   *
   * @param at the entry that must be durable for the write to count as durable: its last one or, if
   *     there was nothing to write, the newest one that the result depends on
   */
  void committed(R answer, OpTime at);

  /** A part of the write has been committed, and stays even if the rest fails. */
  default void partCommitted() {}

  /** Nothing was written, except for the parts that have been reported. */
  void failed(RuntimeException failure);

  /** A listener made of two callbacks. */
  static <R> WriteListener<R> of(
      BiConsumer<R, OpTime> committed, Consumer<RuntimeException> failed) {
    return new WriteListener<>() {
      @Override
      public void committed(R answer, OpTime at) {
        committed.accept(answer, at);
      }

      @Override
      public void failed(RuntimeException failure) {
        failed.accept(failure);
      }
    };
  }

  /**
   * A listener for an earlier step of the same request: if that step commits, {@code next} goes on
   * with its answer; if it fails, so does this listener.
   */
  default <T> WriteListener<T> afterStep(BiConsumer<T, OpTime> next) {
    return of(next, this::failed);
  }
}
