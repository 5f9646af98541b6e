// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/**
 * Whether users may change their databases. As a part of the catalog it changes in order with the
 * data, on all members, and rolls back with them.
 *
 * @param reason why they may not; null if they may
 * @param version the timestamp of the last change
 */
public record WriteBlock(String reason, long version) {
  /** The name of the logged command. */
  public static final String COMMAND = "setUserWriteBlockMode";

  static final WriteBlock NONE = new WriteBlock(null, 0);

  /** The key of the row; no view has such a name. */
  static final byte[] KEY = {0, 0, 0};

  /** The command to log for a block, or with null for its end. */
  public static Doc command(String reason) {
    DocWriter command = new DocWriter().put(COMMAND, 1).put("global", reason != null);
    return (reason == null ? command : command.put("reason", reason)).build();
  }

  /** The state after a logged {@link #command}. */
  static WriteBlock after(Doc command, long timestamp) {
    return new WriteBlock(
        command.get("global").bool() ? command.get("reason").string() : null, timestamp);
  }

  public boolean isOn() {
    return reason != null;
  }

  boolean covers(String database) {
    return isOn() && !Catalog.isOfNode(database);
  }

  /** Throws if users may not change that database. */
  public void requireWritable(String database) {
    if (covers(database)) {
      throw new TapdbException(
          ErrorCode.USER_WRITES_BLOCKED, "User writes blocked, reason: " + reason);
    }
  }

  Doc encode() {
    return new DocWriter().copyAll(command(reason)).put("version", version).build();
  }

  static WriteBlock decode(Doc row) {
    return after(row, row.get("version").int64());
  }
}
