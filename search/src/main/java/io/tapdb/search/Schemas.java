// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import io.tapdb.document.search.SearchDefinition;
import io.tapdb.search.schema.IndexSchema;

/** Chooses the schema of a definition. */
public final class Schemas {
  private Schemas() {}

  public static IndexSchema of(SearchDefinition definition) {
    throw new IllegalArgumentException("no schema for " + definition.getClass());
  }
}
