// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

/** Thrown if a directory cannot be inspected; has the reason and the exit code. */
final class NotReadableException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  NotReadableException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  int exitCode() {
    return exitCode;
  }
}
