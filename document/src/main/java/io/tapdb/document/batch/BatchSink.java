// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stage that can take whole batches in place of rows. Its input hands them over while it is asked
 * for the next row, so batches and rows arrive in one order.
 */
public interface BatchSink {
  /** What is ready to be taken of one batch. */
  interface Prepared {
    /**
     * Takes the batch, on the thread of the query.
     *
     * @return the {@linkplain Selections rows} that the stage still wants as documents
     */
    int[] commit();
  }

  /** The stages that it stands for, as {@code explain} names them. */
  List<String> stages();

  /** The top-level fields that it reads. */
  Set<String> fields();

  /**
   * Does the work that needs no order, and changes nothing. Any thread may call it, for several
   * batches at once. If it throws, the rows come as documents.
   */
  Prepared prepare(Batch batch);

  /** The same sink, if there is one, which tells how many rows of each batch it has taken. */
  static Supplier<@Nullable BatchSink> counting(
      Supplier<@Nullable BatchSink> offer, IntConsumer taken) {
    return () -> {
      BatchSink sink = offer.get();
      return sink == null
          ? null
          : of(
              sink.stages(),
              sink.fields(),
              batch -> {
                Prepared prepared = sink.prepare(batch);
                return () -> {
                  int[] left = prepared.commit();
                  taken.accept(batch.size() - left.length);
                  return left;
                };
              });
    };
  }

  /** A sink for the input of a stage, whose function passes its results on to this one. */
  default BatchSink behind(String stage, Set<String> fields, Function<Batch, Prepared> prepare) {
    return of(Stream.concat(Stream.of(stage), stages().stream()).toList(), fields, prepare);
  }

  static BatchSink of(List<String> stages, Set<String> fields, Function<Batch, Prepared> prepare) {
    return new BatchSink() {
      @Override
      public List<String> stages() {
        return stages;
      }

      @Override
      public Set<String> fields() {
        return fields;
      }

      @Override
      public Prepared prepare(Batch batch) {
        return prepare.apply(batch);
      }
    };
  }
}
