// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.Doc;

/** An iterator over documents; belongs to one thread and must be closed exactly once. */
public interface Rows extends AutoCloseable {
  /** The next document, or null when there is none. */
  Doc next();

  @Override
  void close();
}
