// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.image.PreImages;
import java.util.List;

/** Validates the option {@code storage}: {@code "file"}, the default, or {@code "memory"}. */
final class StorageOption {
  private static final Value FILE = Value.of("file");

  private StorageOption() {}

  /** Adds it to the options to store, unless it is the default. */
  static void check(Doc given, DocWriter kept) {
    Value storage = given.get(CollectionEntry.STORAGE);
    if (storage.isMissing() || storage.sameBytes(FILE)) {
      return;
    }
    if (!storage.isString() || !storage.string().equals(CollectionEntry.MEMORY)) {
      throw invalid("'storage' must be \"file\" or \"memory\", not " + storage);
    }
    if (PreImages.enables(given.get(PreImages.OPTION))) {
      throw invalid(
          "a collection in memory cannot have "
              + PreImages.OPTION
              + ", since images are stored on disk");
    }
    kept.put(CollectionEntry.STORAGE, storage);
  }

  /** Refuses it where the node relies on the documents, or no other member could have them. */
  static void checkPlace(Namespace namespace, Doc options) {
    boolean special =
        namespace.isLocal() || List.of("admin", "config").contains(namespace.database());
    if (special && options.has(CollectionEntry.STORAGE)) {
      throw invalid("the collections of local, admin and config cannot be in memory: " + namespace);
    }
  }

  private static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
