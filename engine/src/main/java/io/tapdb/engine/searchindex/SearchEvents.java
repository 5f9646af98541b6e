// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Namespace;

/** What operators should learn about search indexes. Called on any thread. */
public interface SearchEvents {
  SearchEvents NONE = (kind, collection, index, detail) -> {};

  /** What has happened. */
  enum Kind {
    BUILT,

    /** A search has named an index that does not exist. */
    MISSING,
    /** The files were given up, and are built again. */
    REBUILDING,
    /** The files are of an earlier release, and serve until new ones are built. */
    OUTDATED,
    /** The files cannot be written at present. */
    FAILED,
    /** The first document since the start has a field left out of an index. */
    SKIPPED
  }

  void happened(Kind kind, Namespace collection, String index, String detail);
}
