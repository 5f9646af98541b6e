// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import java.io.IOException;

/**
 * A file of a store is not what was written: it contradicts its checksums, is cut or is missing.
 */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final String reason;

  public DamagedFileException(String file, String reason) {
    super("the file " + file + " is damaged (" + reason + ")");
    this.file = file;
    this.reason = reason;
  }

  /** Its name, without a directory. */
  public String file() {
    return file;
  }

  /** What is wrong with it. */
  public String reason() {
    return reason;
  }
}
