// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Verifies files of an open store, which compactions delete and whose manifest grows. */
record LiveFiles(RocksDB db, Path directory) {
  private static final Pattern NAME = Pattern.compile("\\d+\\.sst|(?:MANIFEST|OPTIONS)-\\d+");

  /** See {@link StableStore#verifyFile}. */
  void verify(String name) throws IOException {
    try {
      db.disableFileDeletions();
      try {
        verify(name, db.getLiveFiles(false));
      } finally {
        db.enableFileDeletions();
      }
    } catch (RocksDBException failure) {
      throw RocksKeys.toIoException(failure);
    }
  }

  private void verify(String name, RocksDB.LiveFiles live) throws IOException {
    if (!live.files.contains("/" + name)) {
      return;
    }
    if (name.startsWith("MANIFEST-")) {
      StoreFileCheck.verifyBeginning(directory.resolve(name), name, live.manifestFileSize);
    } else {
      StoreFileCheck.verifyUncached(directory.resolve(name));
    }
  }

  /** Verifies the file that an error of RocksDB names, if any. */
  void verifyNamedBy(Exception failure) throws IOException {
    Matcher named = NAME.matcher(String.valueOf(failure.getMessage()));
    if (named.find()) {
      verify(named.group());
    }
  }
}
