// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.oplog.DiskFullException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;

/**
 * The stable store cannot be read because of a broken disk or file, or too many open files, which
 * no request can repair.
 */
final class StoreDamagedException extends DamagedDataException {
  private static final long serialVersionUID = 1L;
  private static final Pattern TABLE_FILE = Pattern.compile("[a-z\\d-]*\\d\\.sst");

  StoreDamagedException(RocksDBException cause) {
    super("the store on disk cannot be read (" + cause.getMessage() + "); " + advice(cause), cause);
  }

  @Override
  public String file() {
    Matcher named = TABLE_FILE.matcher(String.valueOf(getCause().getMessage()));
    return named.find() ? named.group() : "";
  }

  @Override
  public boolean isOfContent() {
    return RocksKeys.isDamage((RocksDBException) getCause());
  }

  private static String advice(RocksDBException cause) {
    return DiskFullException.isReportedBy(cause.getMessage())
        ? "nothing is damaged; the node goes on when that has passed"
        : "check the disk, whose errors may pass; only if they last, restore this member from"
            + " another one or from a backup";
  }
}
