// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search;

import java.util.List;
import java.util.Set;

/** The parsed definition of a search index. Immutable. */
public interface SearchDefinition {
  /**
   * Whether the index holds anything of this top-level field. A write that changes only other
   * fields leaves the index as it is.
   */
  boolean reads(String field);

  /** Those that its analyzers need. */
  default Set<LanguageDictionary> dictionaries() {
    return Set.of();
  }

  /** The collections of the same database that hold its synonyms. */
  default List<String> synonymSources() {
    return List.of();
  }
}
