// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.List;

/**
 * What a search index lacks of the documents that exist.
 *
 * @param documents how many lack at least one field
 * @param examples the first of them, each with its {@code _id} and its first {@code fields}, which
 *     have a {@code path} and a {@code reason}
 */
public record LeftOut(long documents, List<Doc> examples) {
  public static final LeftOut NONE = new LeftOut(0, List.of());

  public static final int MAX_EXAMPLES = 5;

  /** As {@code $listSearchIndexes} and health show it. */
  public Doc describe() {
    return new DocWriter().put("documents", documents).putDocs("examples", examples).build();
  }
}
