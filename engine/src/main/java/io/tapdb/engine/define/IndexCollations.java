// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.IndexKinds;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;

/** Decides the collation of a new index, from its own and the default of its collection. */
final class IndexCollations {
  private IndexCollations() {}

  /** Copies the option in its full form; the simple one too, since it overrides the default. */
  static void copy(Value option, DocWriter spec) {
    if (option.isNullish()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "The field 'collation' must be an object, not " + option);
    }
    Collation given = Collation.parse(option, null);
    if (given != null) {
      spec.put(Collation.FIELD, given.spec());
    }
  }

  /** The specification to store: with its collation, unless that is the simple one. */
  static Doc inherit(Doc spec, Collation ofCollection) {
    Collation collation = Collation.parse(spec.get(Collation.FIELD), ofCollection);
    if (spec.get("name").string().equals(IndexEntry.ID_NAME)) {
      checkIdIndex(spec, ofCollection);
    }
    IndexKind kind = IndexKinds.of(spec.get("key").doc());
    if (!collation.isSimple() && !kind.supportsCollation()) {
      throw KeyPatterns.refused(
          "Index type '"
              + kind.name()
              + "' does not support collation; in a collection with a default collation, create"
              + " the index with {collation: {locale: 'simple'}}");
    }
    DocWriter stored = new DocWriter();
    stored.copyAllBut(spec, Collation.FIELD);
    return stored.put(Collation.FIELD, collation.stored()).build();
  }

  /** Refuses an index on {@code _id} with another collation than its collection. */
  static void checkIdIndex(Doc spec, Collation ofCollection) {
    if (!Collation.parse(spec.get(Collation.FIELD), ofCollection).equals(ofCollection)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "The _id index must have the same collation as the collection, which is " + ofCollection);
    }
  }
}
