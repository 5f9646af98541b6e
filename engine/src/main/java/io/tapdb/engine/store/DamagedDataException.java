// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * What is stored cannot be read, or contradicts itself. Unlike other exceptions of a read, this one
 * stops the node.
 */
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
}
