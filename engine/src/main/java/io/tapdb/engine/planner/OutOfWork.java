// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

/** Ends a plan that has examined as much as it was allowed to. It never leaves this package. */
final class OutOfWork extends RuntimeException {
  private static final long serialVersionUID = 1;

  OutOfWork() {
    super(null, null, false, false);
  }
}
