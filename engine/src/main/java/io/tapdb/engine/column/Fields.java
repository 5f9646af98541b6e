// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.util.Collection;
import java.util.Set;

/** The top-level fields that a reader needs of measurements. */
public final class Fields {
  public static final Fields ALL = new Fields(null);

  /** Null for all. */
  private final Set<String> names;

  private Fields(Set<String> names) {
    this.names = names;
  }

  public static Fields of(Collection<String> names) {
    return new Fields(Set.copyOf(names));
  }

  boolean includes(Column topLevel) {
    return names == null || names.contains(topLevel.name());
  }
}
