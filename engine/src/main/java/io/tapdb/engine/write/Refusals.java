// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/** The errors for writes that a lane cannot accept. */
final class Refusals {
  private Refusals() {}

  static TapdbException shuttingDown() {
    return new TapdbException(ErrorCode.INTERRUPTED_AT_SHUTDOWN, "the node is shutting down");
  }

  /** Has the code of a shutdown, after which drivers try another member. */
  static TapdbException damaged(ErrorCode code) {
    return new TapdbException(
        code,
        "this node takes no writes, because it has failed to read a file; serverStatus().damage"
            + " names it. After a read error that passes, the node goes on by itself. If the file"
            + " stays damaged and no other member has the data, restore a backup or export what"
            + " can be read");
  }

  static TapdbException tooLarge(long bytes) {
    return new TapdbException(
        ErrorCode.TRANSACTION_TOO_LARGE,
        "the write was not made: it needs "
            + bytes
            + " bytes in the oplog, more than one segment holds; write less at"
            + " once, or give the node a larger --oplogSize");
  }

  static TapdbException tooManyKeys(String whose, long maxBytes) {
    return new TapdbException(
        ErrorCode.TRANSACTION_TOO_LARGE_FOR_CACHE,
        "the keys of "
            + whose
            + " may take at most "
            + maxBytes
            + " bytes of memory, each key its length and "
            + DocumentKeys.KEY_BYTES
            + " bytes; index fewer or shorter values, or start the members with a larger --memoryMB");
  }

  static TapdbException diskFull() {
    return new TapdbException(
        ErrorCode.OUT_OF_DISK_SPACE,
        "the disk is full: the write was not made; free space and try again");
  }

  static TapdbException memoryFull() {
    return new TapdbException(
        ErrorCode.OUT_OF_DISK_SPACE,
        "the memory engine is full: the write was not made; remove documents, or start the"
            + " node with more memory (--cacheSizeMB), and try again");
  }
}
