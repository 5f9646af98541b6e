// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import java.util.Optional;

/** A check that is open to all. It runs on the event loop, so it must not block. */
@FunctionalInterface
public interface Probe {
  /** Why the check fails, in words that the sender may read; empty if it passes. */
  Optional<String> failure(Request request);
}
