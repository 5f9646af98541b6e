// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** The top-level fields that a reader needs of measurements. */
public final class Fields {
  public static final Fields ALL = new Fields(null);

  /** Null for all. Unlike an immutable set, it stays quick if the hashes of names collide. */
  private final Set<String> names;

  private Fields(Set<String> names) {
    this.names = names;
  }

  public static Fields of(Collection<String> names) {
    return new Fields(new HashSet<>(names));
  }

  boolean includes(Column topLevel) {
    return names == null || names.contains(topLevel.name());
  }
}
