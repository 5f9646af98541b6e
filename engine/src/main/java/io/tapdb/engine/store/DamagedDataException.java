// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/** What is stored cannot be read, or contradicts itself. */
public class DamagedDataException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public DamagedDataException(String message) {
    super(message);
  }

  protected DamagedDataException(String message, Throwable cause) {
    super(message, cause);
  }

  /** The name of the file that could not be read; empty if that is unknown. */
  public String file() {
    return "";
  }

  /** Whether the stored bytes are at fault, and not the system, which may refuse to open a file. */
  public boolean isOfContent() {
    return true;
  }

  /** The cause of a failure that says that the content of a store is damaged, or null. */
  public static Exception in(Throwable failure) {
    Throwable cause = failure;
    // the chain of causes may contain a cycle
    for (int depth = 0; cause != null && depth < 100; depth++, cause = cause.getCause()) {
      if (cause instanceof DamagedDataException data) {
        return data.isOfContent() ? data : null;
      }
      if (cause instanceof DamagedFileException file) {
        return file;
      }
    }
    return null;
  }
}
