// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

/** How the stages of a pipeline read their input. */
public enum Reading {
  /** Until a limit is reached. */
  UP_TO_LIMIT,
  /** As the client asks for results. */
  BY_CURSOR,
  /** All of it, before the first result. */
  AT_ONCE
}
