// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;

/** A value as the key of a map: equal only to one of the same type and bytes. */
public record Key(Value value) {
  /** The {@code _id} of a document, copied so that it does not keep the document in memory. */
  public static Key of(Doc document) {
    return new Key(document.get("_id").detached());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Key key && value.sameBytes(key.value);
  }

  @Override
  public int hashCode() {
    int hash = value.type();
    for (int i = 0; i < value.length(); i++) {
      hash = 257 * hash + value.bytes()[value.offset() + i];
    }
    return hash;
  }

  @Override
  public String toString() {
    return Json.beginning(value, 200);
  }
}
