// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

/** Whether a link may write. */
public enum LinkState {
  ENABLED,
  /** Stopped by a user. */
  DISABLED,
  /** Stopped by a task that keeps failing. */
  STOPPED
}
