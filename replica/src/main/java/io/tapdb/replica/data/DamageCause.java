// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.oplog.OplogDamagedException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a failure says about a damaged file. */
record DamageCause(Damage.Kind kind, String file, String reason) {
  /** How RocksDB and the oplog name their files in messages. */
  private static final Pattern FILE =
      Pattern.compile("(/local/)?\\b(\\d+\\.sst|[\\da-f]+\\.log|MANIFEST-\\d+|GENERATION)");

  /** Null if the failure has another cause. */
  static DamageCause in(Throwable failure) {
    Exception ofStore = DamagedDataException.in(failure);
    Throwable cause = ofStore != null ? ofStore : ofOplog(failure);
    if (cause == null) {
      return null;
    }
    if (cause instanceof DamagedFileException damaged) {
      return new DamageCause(Damage.Kind.STORE, damaged.file(), damaged.reason());
    }
    // the rest is advice for a node that cannot start
    String reason = String.valueOf(cause.getMessage()).split("; |\\. ", 2)[0];
    Matcher named = FILE.matcher(cause.getMessage());
    boolean isNamed = named.find();
    Damage.Kind store =
        isNamed && named.group(1) != null ? Damage.Kind.LOCAL_STORE : Damage.Kind.STORE;
    return new DamageCause(
        ofStore == null ? Damage.Kind.OPLOG : store, isNamed ? named.group(2) : "", reason);
  }

  private static Throwable ofOplog(Throwable failure) {
    Throwable cause = failure instanceof OplogDamagedException ? failure : failure.getCause();
    return cause instanceof OplogDamagedException ? cause : null;
  }
}
