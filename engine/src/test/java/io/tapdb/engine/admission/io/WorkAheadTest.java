// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.admission.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Operation;
import io.tapdb.engine.IdleProcessors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkAheadTest {
  private final AtomicInteger open = new AtomicInteger();
  private final Thread taker = Thread.currentThread();

  private final class Piece implements WorkAhead.Result {
    private final long number;

    Piece(long number) {
      this.number = number;
      open.incrementAndGet();
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }
  }

  /** The numbers of so many of a hundred pieces; the taker's first waits until a helper has one. */
  private List<Long> take(int count, LongFunction<Piece> onHelper) {
    CompletableFuture<Void> helped = new CompletableFuture<>();
    LongFunction<Piece> work =
        number -> {
          if (Thread.currentThread().equals(taker)) {
            helped.join();
            return new Piece(number);
          }
          helped.complete(null);
          return onHelper.apply(number);
        };
    return IdleProcessors.during(
        () -> {
          try (WorkAhead<Piece> ahead = new WorkAhead<>(Operation.UNSTOPPABLE, work, 0, 100, 0)) {
            List<Piece> taken = Stream.generate(() -> ahead.next()).limit(count).toList();
            taken.forEach(Piece::close);
            assertThat(ahead.threads()).isGreaterThan(1);
            return taken.stream().map(piece -> piece.number).toList();
          }
        });
  }

  @Test
  void resultsComeInOrder() {
    assertThat(take(100, Piece::new)).isEqualTo(LongStream.range(0, 100).boxed().toList());
  }

  @Test
  void resultsThatNobodyTakesAreClosed() {
    assertThat(take(5, Piece::new)).hasSize(5);
    assertThat(open).hasValue(0);
  }

  @Test
  void takerRepeatsWhatFailsOnAHelper() {
    assertThat(
            take(
                100,
                number -> {
                  throw new IllegalStateException("only on a helper");
                }))
        .isEqualTo(LongStream.range(0, 100).boxed().toList());
  }

  @Test
  void withoutHelpersNothingIsDoneInAdvance() {
    try (WorkAhead<Piece> ahead =
        new WorkAhead<>(Operation.UNSTOPPABLE, number -> new Piece(10 / (1 - number)), 0, 100, 0)) {
      assertThat(ahead.next().number).isEqualTo(10);
      assertThatThrownBy(() -> ahead.next()).isInstanceOf(ArithmeticException.class);
    }
  }
}
