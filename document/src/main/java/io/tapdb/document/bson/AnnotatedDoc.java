// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.util.Map;

/** A row with {@link Metadata} next to its bytes. */
final class AnnotatedDoc extends Doc {
  private final Map<Metadata, Value> metadata;

  /**
   * Annotates a row.
   *
   * @param metadata never changed afterwards
   */
  AnnotatedDoc(Doc row, Map<Metadata, Value> metadata) {
    super(row.bytes(), row.offset(), row.length());
    this.metadata = metadata;
  }

  Map<Metadata, Value> metadata() {
    return metadata;
  }

  @Override
  public Doc detached() {
    return bytes().length == length() ? this : new AnnotatedDoc(super.detached(), metadata);
  }
}
