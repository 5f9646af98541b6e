// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.DuplicateKey;
import java.util.List;

/**
 * Makes an existing index unique, in two steps. With {@code prepareUnique} writes can add no more
 * duplicates. So once a scan of any later snapshot finds none, the index is unique, and writes need
 * not wait for that scan.
 */
record UniqueConversion(CollectionEntry collection, IndexEntry index, ReadView view, Scan scan) {
  static final String PREPARE = "prepareUnique";
  static final String UNIQUE = "unique";

  private static final int MAX_REPORTED_BYTES = 1 << 20;
  private static final int CHECK_EVERY = 1024;

  /**
   * The one scan of a request. Any change of the catalog has the request planned again, possibly on
   * the commit lane, where a second scan would hold up all writes.
   */
  static final class Scan {
    private final Operation operation;

    /** The collection as it was when its index had no duplicates. */
    private CollectionEntry passed;

    Scan(Operation operation) {
      this.operation = operation;
    }
  }

  /**
   * Completes the new specification of the index.
   *
   * @param spec with all other changes, and without {@code prepareUnique}
   * @param asked the field {@code index} of the command
   * @param answer receives the old and new values
   */
  Doc apply(Doc spec, IndexChange asked, DocWriter answer) {
    boolean wasPrepared = index.spec().has(PREPARE);
    boolean prepared =
        asked.prepareUnique().isMissing() ? wasPrepared : KeyPatterns.isSet(asked.prepareUnique());
    boolean converts = !asked.unique().isMissing();
    if (converts && !KeyPatterns.isSet(asked.unique())) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "Cannot make index non-unique");
    }
    if (index.unique()) {
      return spec;
    }
    if (converts) {
      if (!wasPrepared) {
        throw new TapdbException(
            ErrorCode.INVALID_OPTIONS,
            "Cannot make index unique with 'prepareUnique=false'. Run collMod to set it first.");
      }
      Doc unique = asUnique(spec);
      checkKeysOnce();
      answer.put("unique_new", true);
      return unique;
    }
    if (prepared != wasPrepared) {
      answer.put("prepareUnique_old", wasPrepared).put("prepareUnique_new", prepared);
    }
    if (prepared) {
      var unused = asUnique(spec);
    }
    return prepared ? new DocWriter().copyAll(spec).put(PREPARE, true).build() : spec;
  }

  /** Fails if an index of this kind cannot be unique, or if there is such an index already. */
  private Doc asUnique(Doc spec) {
    if (index.building()) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
          "the index " + index.name() + " is still being built");
    }
    Doc unique = IndexSpecs.check(new DocWriter().copyAll(spec).put(UNIQUE, true).build());
    List<Doc> others =
        collection.shownIndexes().stream()
            .filter(each -> each != index)
            .map(IndexEntry::spec)
            .toList();
    var unused = IndexSpecs.exists(others, unique);
    return unique;
  }

  private void checkKeysOnce() {
    if (scan.passed == null) {
      checkKeys();
      scan.passed = collection;
    } else if (!scan.passed.uuid().equals(collection.uuid())
        || scan.passed.version() != collection.version()) {
      throw new TapdbException(
          ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS,
          "options or indexes of "
              + collection.namespace()
              + " changed during the scan; run collMod again");
    }
  }

  private void checkKeys() {
    DocWriter report = new DocWriter().openArray("violations");
    boolean found = false;
    boolean inGroup = false;
    byte[] previous = null;
    try (EntryCursor keys = view.snapshot().scan(index.table(), KeyRange.ALL, false)) {
      for (long seen = 1; report.size() < MAX_REPORTED_BYTES && keys.next(); seen++) {
        if (seen % CHECK_EVERY == 0) {
          scan.operation.checkForInterrupt();
        }
        byte[] key = keys.key();
        boolean same = previous != null && DuplicateKey.hasSameValues(previous, key);
        if (same && !inGroup) {
          report.addOpen().openArray("ids").add(idOf(previous));
        }
        if (same) {
          report.add(idOf(key));
        } else if (inGroup) {
          report.close().close();
        }
        found |= same;
        inGroup = same;
        previous = key;
      }
    }
    if (found) {
      throw new TapdbException(
          ErrorCode.CANNOT_CONVERT_INDEX_TO_UNIQUE,
          "Cannot convert the index to unique. Please resolve conflicting documents before running collMod again.",
          (inGroup ? report.close().close() : report).close().build());
    }
  }

  private Value idOf(byte[] key) {
    return new Doc(view.snapshot().record(collection.recordTable(), Tables.recordId(key)))
        .get("_id");
  }
}
