// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.TapdbException;
import java.util.function.Consumer;

/** What becomes of work that has failed to read a file. */
public interface DamageErrors {
  /** Records that file and returns the error; null if the failure has another cause. */
  TapdbException errorFor(Throwable failure);

  /**
   * The same for a request, whose answer may wait a few seconds for what happens next.
   *
   * @return false if the failure has another cause
   */
  default boolean answer(Throwable failure, Consumer<TapdbException> client) {
    TapdbException error = errorFor(failure);
    if (error != null) {
      client.accept(error);
    }
    return error != null;
  }
}
