// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;

/**
 * The documents that an operator is about: the collection's own, or the embedded ones at a path.
 *
 * @param path empty for the collection's own
 * @param stored null if it has no {@code storedSource}
 */
public record Level(String path, Mapping mapping, StoredSource stored) {
  public boolean isRoot() {
    return path.isEmpty();
  }

  /** Whether a path, which starts at the root like all others, leads into these documents. */
  public boolean holds(String field) {
    boolean below = isRoot() || (field.startsWith(path) && field.startsWith(".", path.length()));
    return below && field.indexOf('\0') < 0;
  }

  /** The types that a field has in these documents. */
  public List<Indexed> typesAt(String field) {
    return holds(field) ? mapping.typesAt(inside(field)) : List.of();
  }

  /** The type of this class that a field has, or null. */
  public <T extends Indexed> T typeAt(String field, Class<T> wanted) {
    return Mapping.find(typesAt(field), wanted);
  }

  /** Whether the definition names a field, which is then not dynamic. */
  public boolean names(String field) {
    return holds(field) && mapping.names(inside(field));
  }

  /** The part of a path that lies within these documents. */
  public String inside(String field) {
    return isRoot() ? field : field.substring(path.length() + 1);
  }
}
