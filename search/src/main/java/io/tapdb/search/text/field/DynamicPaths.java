// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.TextDefinition;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Bounds the paths that an index takes up without their being named, because Lucene keeps each
 * field on the heap. A value at a further path is {@link LuceneField#LEFT_OUT}, and a query of that
 * path fails. So no answer lacks documents silently. Thread-safe.
 */
public final class DynamicPaths {
  public static final int MOST = 1000;

  private final TextDefinition definition;
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();

  public DynamicPaths(TextDefinition definition) {
    this.definition = definition;
  }

  /** Takes up the paths of the fields that an index already has. */
  public void adopt(Collection<String> fieldNames) {
    for (String name : fieldNames) {
      LuceneField field = LuceneField.parse(name);
      Level level = field == null ? null : definition.levels().get(field.level());
      if (level != null && !level.names(field.path())) {
        admitted.add(LuceneField.mark(field.level(), field.path()));
      }
    }
  }

  boolean admit(String mark) {
    if (admitted.contains(mark)) {
      return true;
    }
    synchronized (this) {
      if (admitted.size() < MOST) {
        admitted.add(mark);
      }
      return admitted.contains(mark);
    }
  }
}
