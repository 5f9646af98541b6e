// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.oplog.DiskFullException;
import java.io.IOException;

/** A {@link NodeData.Change} has found no room for a new oplog, and can safely be repeated. */
public final class NoRoomForLogException extends IOException {
  private static final long serialVersionUID = 1;

  public NoRoomForLogException(DiskFullException cause) {
    super(cause.getMessage(), cause);
  }
}
