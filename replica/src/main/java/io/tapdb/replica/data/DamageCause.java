// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.oplog.UnreadableFileException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a failure says about a file that could not be read.
 *
 * @param isContradiction whether data with valid checksums contradict each other, which no reading
 *     of a file can confirm or refute
 */
record DamageCause(Damage.Kind kind, String file, String reason, boolean isContradiction) {
  /** How RocksDB and the oplog name their files in messages. */
  private static final Pattern FILE =
      Pattern.compile(
          "(/local/)?\\b((?:scratch/versions/)?(?:(?:flush-|spill-\\d+-)?\\d+\\.sst"
              + "|[\\da-f]+\\.log|MANIFEST-\\d+|GENERATION))");

  /** Null if the failure has another cause. */
  static DamageCause in(Throwable failure) {
    Exception ofStore = DamagedDataException.in(failure);
    Throwable cause = ofStore != null ? ofStore : ofOplog(failure);
    if (cause == null) {
      return null;
    }
    if (cause instanceof DamagedFileException damaged) {
      return new DamageCause(Damage.Kind.STORE, damaged.file(), damaged.reason(), false);
    }
    String message = String.valueOf(cause.getMessage());
    // the rest is advice for a node that cannot start
    String reason = message.split(DiskErrors.isOfMedium(message) ? "; " : "; |\\. ", 2)[0];
    Matcher named = FILE.matcher(message);
    boolean isNamed = named.find();
    Damage.Kind store =
        isNamed && named.group(1) != null ? Damage.Kind.LOCAL_STORE : Damage.Kind.STORE;
    return new DamageCause(
        ofStore == null ? Damage.Kind.OPLOG : store,
        isNamed ? named.group(2) : "",
        reason,
        ofStore != null && !isNamed && cause.getCause() == null);
  }

  private static Throwable ofOplog(Throwable failure) {
    Throwable cause = isOfOplog(failure) ? failure : failure.getCause();
    return isOfOplog(cause) ? cause : null;
  }

  private static boolean isOfOplog(Throwable failure) {
    return failure instanceof OplogDamagedException || failure instanceof UnreadableFileException;
  }
}
