// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Where the time of some requests has gone. Immutable. */
public final class TimeSpent {
  public static final TimeSpent NONE = new TimeSpent(new long[Stage.ALL.size()]);

  /** What a request does or waits for. */
  public enum Stage {
    /** A thread, or its turn to commit. */
    QUEUE("queue"),
    /** Its own work, which includes reading from the disk. */
    EXECUTION("execution"),
    /** A sync of this node's oplog, or a flush that makes room. */
    DISK("disk"),
    /** Other members, for its write concern or its read concern. */
    REPLICATION("replication"),
    /** A ticket, or search indexes that are behind. */
    FLOW_CONTROL("flowControl"),
    /** Other writes of the same documents. */
    CONFLICTS("conflicts");

    public static final List<Stage> ALL = List.of(values());

    private final String field;

    Stage(String field) {
      this.field = field;
    }

    /** Its name in replies. */
    public String field() {
      return field;
    }
  }

  private final long[] nanos;

  private TimeSpent(long[] nanos) {
    this.nanos = nanos;
  }

  public long nanos(Stage stage) {
    return nanos[Stage.ALL.indexOf(stage)];
  }

  public long totalNanos() {
    return Arrays.stream(nanos).sum();
  }

  /** The stage with the most time. */
  public Stage longest() {
    return Collections.max(Stage.ALL, Comparator.comparingLong(this::nanos));
  }

  /** The share of a stage, rounded. */
  public int percent(Stage stage) {
    return (int) Math.round(100.0 * nanos(stage) / Math.max(1, totalNanos()));
  }

  public TimeSpent plus(Stage stage, long more) {
    if (more == 0) {
      return this;
    }
    long[] sums = nanos.clone();
    sums[Stage.ALL.indexOf(stage)] += more;
    return new TimeSpent(sums);
  }

  public TimeSpent plus(TimeSpent other) {
    long[] sums = new long[nanos.length];
    Arrays.setAll(sums, place -> nanos[place] + other.nanos[place]);
    return new TimeSpent(sums);
  }
}
