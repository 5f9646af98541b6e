// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/** The memory that a part of a store holds, and the most that it may hold. */
public record Footprint(long bytes, long maxBytes) {
  public static final Footprint NONE = new Footprint(0, 0);

  public Footprint plus(Footprint other) {
    return new Footprint(bytes + other.bytes, maxBytes + other.maxBytes);
  }
}
