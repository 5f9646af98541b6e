// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.vector.VectorDefinition;
import io.tapdb.search.schema.IndexSchema;
import io.tapdb.search.text.TextSchema;
import io.tapdb.search.vector.VectorSchema;

/** Chooses the schema of a definition. */
public final class Schemas {
  private Schemas() {}

  public static IndexSchema of(SearchDefinition definition) {
    if (definition instanceof VectorDefinition vectors) {
      return new VectorSchema(vectors);
    }
    if (definition instanceof TextDefinition text) {
      return new TextSchema(text);
    }
    throw new IllegalArgumentException("no schema for " + definition.getClass());
  }
}
