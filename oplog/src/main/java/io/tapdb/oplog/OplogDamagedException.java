// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;

/**
 * A part of the log that had been durable cannot be read back. Acknowledged entries may be lost, so
 * the node must not start from it by itself.
 */
public final class OplogDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;

  public OplogDamagedException(String message) {
    this("", message);
  }

  public OplogDamagedException(String file, String message) {
    super(message);
    this.file = file;
  }

  /** The name of the damaged file; empty if it is unknown. */
  public String file() {
    return file;
  }
}
