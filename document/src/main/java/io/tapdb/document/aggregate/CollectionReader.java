// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;

/** The collections of one database, for stages that read other collections. */
public interface CollectionReader {
  /**
   * Runs a pipeline over a collection or view.
   *
   * @param collection the name; a collection that does not exist is empty
   * @return rows that the caller must close
   */
  Rows read(String collection, Pipeline pipeline);

  /** How often a view has been read so far whose stages draw random numbers. */
  default long randomReads() {
    return 0;
  }
}
