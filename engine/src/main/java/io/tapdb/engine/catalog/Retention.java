// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Set;

/** The options that decide how long the documents of a collection stay, and who may remove them. */
public final class Retention {
  /** In a capped collection, {@code "new"} refuses inserts that do not fit. */
  public static final String DISCARD = "discard";

  public static final String DISCARD_NEW = "new";

  public static final String MAX_DOCUMENT_BYTES = "maxDocumentBytes";

  /** {@code false}: users cannot delete documents. */
  public static final String ALLOW_DELETE = "allowDelete";

  /** {@code false}: users cannot delete many documents at once. */
  public static final String ALLOW_PURGE = "allowPurge";

  /** {@code false}: nothing expires, neither by its age nor by a TTL index. */
  public static final String EXPIRY_SWITCH = "expiry";

  /** These options. Each is stored only if it differs from its default. */
  public static final Set<String> OPTIONS =
      Set.of(DISCARD, MAX_DOCUMENT_BYTES, ALLOW_DELETE, ALLOW_PURGE, EXPIRY_SWITCH);

  private Retention() {}

  /**
   * How many seconds after their insert documents expire; -1 for never. In a clustered collection
   * the same option refers to the date in {@code _id} instead, and in a time series collection to
   * its time field.
   */
  public static long maxAge(CollectionEntry collection) {
    Value seconds = collection.options().get(CollectionEntry.EXPIRY);
    return seconds.isNumber() && !collection.isClustered() && !collection.isTimeSeries()
        ? seconds.int64()
        : -1;
  }

  /** Whether documents expire, or would if expiry were on. */
  public static boolean hasExpiry(CollectionEntry collection) {
    return collection.options().has(CollectionEntry.EXPIRY)
        || collection.indexes().stream().anyMatch(index -> index.expireAfterSeconds() >= 0);
  }

  public static boolean isExpiryOff(CollectionEntry collection) {
    return collection.options().has(EXPIRY_SWITCH);
  }

  /** Whether documents can disappear without a user deleting them. */
  public static boolean removesDocuments(CollectionEntry collection) {
    return hasExpiry(collection) || collection.isCapped() || collection.isInMemory();
  }

  public static boolean discardsNew(CollectionEntry collection) {
    return collection.options().has(DISCARD);
  }

  /**
   * Refuses a new document for a capped collection of that size, if it is full and discards new
   * ones.
   */
  public static void checkRoom(CollectionEntry collection, long records, long bytes, Doc document) {
    if (!discardsNew(collection)) {
      return;
    }
    long max = collection.cappedDocuments();
    boolean tooMany = max > 0 && records >= max;
    if (tooMany || bytes + document.length() > collection.cappedBytes()) {
      throw new TapdbException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "the collection "
              + collection.namespace()
              + " is full and has discard: \"new\"; it holds at most "
              + (tooMany ? max + " documents" : collection.cappedBytes() + " bytes"));
    }
  }

  /** Refuses a document that is too large, unless it was at least as large before. */
  public static void checkSize(CollectionEntry collection, Doc before, Doc after) {
    Value max = collection.options().get(MAX_DOCUMENT_BYTES);
    if (max.isNumber()
        && after.length() > max.int64()
        && (before == null || after.length() > before.length())) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "the document has "
              + after.length()
              + " bytes, but maxDocumentBytes of "
              + collection.namespace()
              + " is "
              + max.int64());
    }
  }

  /**
   * Refuses a user's write that the options forbid.
   *
   * @param before null for an insert
   * @param after null for a delete
   */
  public static void checkUser(CollectionEntry collection, Doc before, Doc after) {
    Doc options = collection.options();
    if (options.isEmpty()) {
      return;
    }
    if (before != null && options.has(ALLOW_DELETE)) {
      if (after == null) {
        throw blocked(collection, "does not allow deletes (allowDelete: false)");
      }
      if (options.has(ALLOW_PURGE)) {
        throw blocked(collection, "is append-only (allowDelete: false, allowPurge: false)");
      }
    }
    if (after != null) {
      checkSize(collection, before, after);
    }
  }

  /**
   * Refuses a user's request that removes many documents at once, if the options forbid that.
   *
   * @param collection null if it does not exist
   */
  public static void checkPurge(CollectionEntry collection) {
    for (String option : List.of(ALLOW_DELETE, ALLOW_PURGE)) {
      if (collection != null && collection.options().has(option)) {
        throw blocked(collection, "does not allow deleting many documents (" + option + ": false)");
      }
    }
  }

  private static TapdbException blocked(CollectionEntry collection, String why) {
    return new TapdbException(
        ErrorCode.USER_WRITES_BLOCKED, "the collection " + collection.namespace() + " " + why);
  }
}
