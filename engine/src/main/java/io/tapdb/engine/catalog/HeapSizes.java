// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;

/** Estimates of the heap that the entries of a catalog take. */
final class HeapSizes {
  /** With its nodes in the maps, its index on {@code _id}, and its counters in the store. */
  private static final int COLLECTION_BYTES = 520;

  private static final int INDEX_BYTES = 256;

  /** With its open reader, its analyzers and its parsed definition. */
  private static final int SEARCH_INDEX_BYTES = 16 << 10;

  private static final int SEARCH_DEFINITION_FACTOR = 8;
  private static final int VIEW_BYTES = 256;

  /** A node of a map with its key, besides the characters. */
  private static final int NODE_BYTES = 80;

  /** A name is kept twice, in up to two bytes for each character. */
  private static final int CHARACTER_BYTES = 4;

  private HeapSizes() {}

  static long of(CollectionEntry collection) {
    long bytes = COLLECTION_BYTES + of(collection.namespace()) + collection.options().length();
    for (IndexEntry index : collection.indexes()) {
      bytes += index.definition() == IndexDefinition.PLAIN_ID ? 0 : of(index);
    }
    for (SearchIndexEntry index : collection.searchIndexes()) {
      bytes += SEARCH_INDEX_BYTES + (long) SEARCH_DEFINITION_FACTOR * index.definition().length();
    }
    return bytes;
  }

  private static long of(IndexEntry index) {
    return INDEX_BYTES + 2L * index.spec().length() + index.definition().parsedBytes();
  }

  static long of(ViewEntry view) {
    long name = of(view.namespace());
    long bytes = VIEW_BYTES + name + view.options().length();
    for (String read : ViewReads.of(view).names()) {
      bytes += NODE_BYTES + name + 2L * read.length();
    }
    return bytes;
  }

  private static long of(Namespace name) {
    return (long) CHARACTER_BYTES * (name.database().length() + name.collection().length());
  }

  /** The paths that one change copies in the maps of that many entries, and its link. */
  static long ofChange(int entries) {
    return 256 + 80L * (Integer.SIZE - Integer.numberOfLeadingZeros(entries));
  }
}
