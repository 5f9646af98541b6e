// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog;

import java.io.IOException;

/** The disk has refused to read a file of the log. That may pass, unlike a failed write. */
public final class UnreadableFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public UnreadableFileException(String file, IOException cause) {
    super("the file " + file + " cannot be read (" + cause.getMessage() + ")", cause);
  }
}
