// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import java.io.IOException;

/**
 * All attempts of an initial sync have failed. The fault may lie with the source or the network.
 */
public final class InitialSyncFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  public InitialSyncFailedException(String message) {
    super(message);
  }
}
