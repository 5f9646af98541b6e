// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.RunningOperation;
import java.util.concurrent.TimeUnit;

/**
 * The cluster parameter that limits reads without a {@code maxTimeMS}. It is stored in {@code
 * admin.system.version} while there is a limit. Thread-safe; for use while the data are open.
 */
public final class DefaultMaxTime {
  public static final String NAME = "defaultMaxTimeMS";

  private static final String READS = "readOperations";

  private final SystemCache<Long> millis;

  public DefaultMaxTime(NodeData data) {
    this.millis = new SystemCache<>(data, DefaultMaxTime::read);
  }

  private static long read(StoredDocuments stored) {
    Doc setting = stored.find(Compatibility.VERSIONS, NAME);
    return setting == null ? 0 : setting.get(READS).int64();
  }

  /**
   * The milliseconds in a new value; 0 for no limit.
   *
   * @throws TapdbException if it is not valid
   */
  public static long parse(Doc options) {
    if (!options.without(READS).isEmpty()) {
      throw new TapdbException(ErrorCode.IDL_UNKNOWN_FIELD, NAME + " has only the field " + READS);
    }
    Value given = options.get(READS);
    if (given.isNullish()) {
      return 0;
    }
    if (!given.isNumber() || Numbers.toOption(given) < 0) {
      throw new TapdbException(
          given.isNumber() ? ErrorCode.BAD_VALUE : ErrorCode.TYPE_MISMATCH,
          NAME + "." + READS + " must be 0 or more milliseconds");
    }
    return Numbers.toOption(given);
  }

  public static void store(DocumentEdit edit, long millis) {
    if (millis == 0) {
      edit.remove(Compatibility.VERSIONS, NAME);
    } else {
      edit.put(Compatibility.VERSIONS, setting(millis));
    }
  }

  private static Doc setting(long millis) {
    return new DocWriter().put("_id", NAME).put(READS, millis).build();
  }

  /** As {@code getClusterParameter} shows it. */
  public Doc shown() {
    return setting(millis.get());
  }

  /** Whether {@link #limit} would read the data. */
  public boolean isStale() {
    return millis.ifFresh() == null;
  }

  /** Sets the deadline of a read that has no limit of its own; may wait for the disk. */
  public void limit(RunningOperation read) {
    long max = millis.get();
    if (max > 0 && !read.command().has("maxTimeMS")) {
      read.limitNanos(TimeUnit.MILLISECONDS.toNanos(Math.min(max, Integer.MAX_VALUE)));
      read.checkForInterrupt();
    }
  }
}
