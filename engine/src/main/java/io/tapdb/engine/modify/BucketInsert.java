// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bucket.BucketReader;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.WriteError;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * Inserts the measurements in MongoDB's buckets, and answers in buckets. These inflate a lot, so
 * only a few at a time are unpacked, for one {@link Insert}.
 *
 * <p>In a retryable write each measurement is a statement. A retry numbers them alike, and so goes
 * on where the first attempt ended, even within a bucket.
 */
public final class BucketInsert {
  private static final int GROUP_BYTES = 2 << 20;

  /** So that the numbers of statements cannot overflow. */
  private static final int MAX_MEASUREMENTS = 1 << 30;

  /** The time series collection. */
  public interface Target {
    /** Throws if the collection is not there, or not any more. */
    BucketReader reader();

    /** The number of the statement at place 0. */
    int firstStatement();

    /** Inserts measurements, the first of which is the statement at that place. */
    void insert(List<Doc> measurements, int place, WriteListener<InsertResult> listener);
  }

  private final Target target;
  private final List<Doc> buckets;
  private final boolean ordered;
  private final Operation operation;
  private final Executor workers;
  private final WriteListener<InsertResult> listener;
  private final QueryMemory.Part memory;

  /** The first error of each bucket that has one. */
  private final TreeMap<Integer, TapdbException> errors = new TreeMap<>();

  private final BitSet repeated = new BitSet();

  /** The buckets of the present group, by the index of their first measurement in it. */
  private final TreeMap<Integer, Integer> group = new TreeMap<>();

  private long groupBytes;
  private int next;
  private int place;

  /** The first bucket that no committed group has dealt with. */
  private int pending;

  /** What the last group was committed at; null before the first. */
  private OpTime last;

  public BucketInsert(
      Target target,
      List<Doc> buckets,
      boolean ordered,
      Operation operation,
      Executor workers,
      WriteListener<InsertResult> listener) {
    this.target = target;
    this.buckets = buckets;
    this.ordered = ordered;
    this.operation = operation;
    this.workers = workers;
    this.listener = listener;
    this.memory = new QueryMemory(operation.memory()).part("the measurements of a bucket");
  }

  /** Begins with the next group on this thread, which must be allowed to wait. */
  public void run() {
    try {
      List<Doc> measurements = unpackGroup();
      target.insert(measurements, place, new GroupListener(measurements.size()));
    } catch (RuntimeException failure) {
      fail(failure);
    }
  }

  private List<Doc> unpackGroup() {
    if (place > MAX_MEASUREMENTS) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the buckets of one insert have too many measurements");
    }
    BucketReader reader = target.reader();
    List<Doc> measurements = new ArrayList<>();
    group.clear();
    for (groupBytes = 0; groupBytes < GROUP_BYTES && !isAtEnd(); next++) {
      try {
        group.put(measurements.size(), next);
        measurements.addAll(
            reader.measurements(buckets.get(next), operation.meter(), this::charge));
      } catch (TapdbException failure) {
        // to skip a bucket for a passing reason would change the numbers of later statements
        if (failure.code() != ErrorCode.BAD_VALUE) {
          throw failure;
        }
        errors.put(next, failure);
      }
    }
    return measurements;
  }

  private void charge(long bytes) {
    groupBytes += bytes;
    memory.resize(groupBytes);
  }

  private boolean isAtEnd() {
    return next == buckets.size() || (ordered && !errors.isEmpty());
  }

  private boolean hasLogged() {
    return last != null && !last.equals(OpTime.NULL);
  }

  private void finish() {
    memory.close();
    List<WriteError> refused =
        errors.entrySet().stream()
            .limit(ordered ? 1 : errors.size())
            .map(error -> new WriteError(error.getKey(), error.getValue()))
            .toList();
    int inserted =
        ordered && !errors.isEmpty() ? errors.firstKey() : buckets.size() - errors.size();
    List<Integer> retried =
        repeated.stream().mapToObj(bucket -> target.firstStatement() + bucket).toList();
    listener.committed(new InsertResult(inserted, refused, retried), last);
  }

  /** After the first group, a failure is reported as {@link Insert} does after its first part. */
  private void fail(RuntimeException failure) {
    memory.close();
    if (!hasLogged() || !(failure instanceof TapdbException refused)) {
      listener.failed(failure);
    } else if (Insert.isLackOfRoom(refused)) {
      IntStream.range(pending, buckets.size())
          .forEach(bucket -> errors.putIfAbsent(bucket, refused));
      finish();
    } else {
      listener.failed(
          refused.code() == ErrorCode.NOT_WRITABLE_PRIMARY ? Insert.steppedDown() : refused);
    }
  }

  private final class GroupListener implements WriteListener<InsertResult> {
    private final int measurements;

    GroupListener(int measurements) {
      this.measurements = measurements;
    }

    @Override
    public void committed(InsertResult result, OpTime at) {
      if (hasLogged() && at.term() != last.term()) {
        // the groups before may have been rolled back
        fail(Insert.steppedDown());
        return;
      }
      result.errors().forEach(error -> errors.putIfAbsent(bucketOf(error.index()), error.error()));
      result
          .repeated()
          .forEach(
              statement -> repeated.set(bucketOf(statement - target.firstStatement() - place)));
      last = at;
      pending = next;
      place += measurements;
      if (isAtEnd()) {
        finish();
      } else {
        listener.partCommitted();
        workers.execute(BucketInsert.this::run);
      }
    }

    private int bucketOf(int measurement) {
      return group.floorEntry(measurement).getValue();
    }

    @Override
    public void partCommitted() {
      listener.partCommitted();
    }

    @Override
    public void failed(RuntimeException failure) {
      fail(failure);
    }
  }
}
