// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

/** An embedded set cannot do what was asked; the message names the cause in one line. */
public final class EmbeddedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public EmbeddedException(String message) {
    super(message);
  }

  public EmbeddedException(String message, Throwable cause) {
    super(message, cause);
  }
}
