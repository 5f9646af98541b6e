// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.bson.types.ObjectId;

/**
 * The rules for stored documents: {@code _id}, field names, size and nesting depth.
 *
 * <p>Field names may contain dots, and may start with a dollar sign except in {@code _id} and at
 * the top level of a replacement, where only those of a DBRef may.
 */
public final class DocumentRules {
  static final String ID = "_id";

  private DocumentRules() {}

  /**
   * Prepares a document for insertion: moves {@code _id} to the front, generates it if there is
   * none, and replaces empty timestamps at the top level. A document that needs no change is
   * returned as it is.
   *
   * @param freshId called only if the document has no {@code _id}
   * @param timestamps called for each {@code Timestamp(0, 0)}
   */
  public static Doc forInsert(
      Doc document, Supplier<ObjectId> freshId, LongSupplier timestamps, DocumentLimits limits) {
    Doc ready = forInsertWithAnyId(document, freshId, timestamps, limits);
    checkIdForInsert(ready.get(ID));
    return ready;
  }

  /** Prepares a document like {@link #forInsert}, but takes any {@code _id}, as time series do. */
  public static Doc forInsertWithAnyId(
      Doc document, Supplier<ObjectId> freshId, LongSupplier timestamps, DocumentLimits limits) {
    checkSize(document, limits);
    DocumentShape shape = DocumentShape.of(document);
    if (shape.depth() > limits.maxDepth()) {
      throw new TapdbException(
          ErrorCode.OVERFLOW,
          "cannot insert document because it exceeds " + limits.maxDepth() + " levels of nesting");
    }
    if (shape.ids() > 1) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "can't have multiple _id fields in one document");
    }
    if (shape.hasIdFirst() && !shape.hasEmptyTimestamp()) {
      return document;
    }
    Value id = shape.ids() == 0 ? Value.of(freshId.get()) : shape.id();
    Doc ready = DocumentShape.withIdFirst(document, id, timestamps);
    // a generated _id makes the document larger
    checkSize(ready, limits);
    return ready;
  }

  private static void checkSize(Doc document, DocumentLimits limits) {
    if (document.length() > limits.maxBytes()) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "object to insert too large. size in bytes: "
              + document.length()
              + ", max size: "
              + limits.maxBytes());
    }
  }

  /** Rejects an {@code _id} that cannot be the key of a new document. */
  public static void checkIdForInsert(Value id) {
    switch (id.type()) {
      case BsonTypes.REGEX, BsonTypes.UNDEFINED ->
          throw new TapdbException(
              ErrorCode.INVALID_ID_FIELD, "can't use a " + BsonTypes.name(id.type()) + " for _id");
      case BsonTypes.ARRAY ->
          throw new TapdbException(ErrorCode.INVALID_ID_FIELD, "can't use an array for _id");
      default -> checkNamesInId(id);
    }
  }

  /**
   * Rejects invalid {@code _id} values of documents created by an update.
   *
   * @throws TapdbException with {@link ErrorCode#INVALID_ID_FIELD} for the type, {@link
   *     ErrorCode#DOLLAR_PREFIXED_FIELD_NAME} for a field name in it
   */
  static void checkId(Value id) {
    switch (id.type()) {
      case BsonTypes.REGEX, BsonTypes.UNDEFINED, BsonTypes.ARRAY ->
          throw new TapdbException(
              ErrorCode.INVALID_ID_FIELD,
              "The '_id' value cannot be of type " + BsonTypes.name(id.type()));
      default -> checkNamesInId(id);
    }
  }

  private static void checkNamesInId(Value id) {
    if (!id.isDocument()) {
      return;
    }
    FieldCursor field = id.doc().fields();
    for (int i = 0; field.next(); i++) {
      if (field.nameStartsWith('$') && i >= dbRefFields(id.doc())) {
        throw new TapdbException(
            ErrorCode.DOLLAR_PREFIXED_FIELD_NAME,
            "_id fields may not contain '$'-prefixed fields: "
                + field.name()
                + " is not valid for storage.");
      }
      if (field.type() == BsonTypes.DOCUMENT || field.type() == BsonTypes.ARRAY) {
        checkNamesInId(field.value().withType(BsonTypes.DOCUMENT));
      }
    }
  }

  /** How many fields at the start of a document form a DBRef. */
  private static int dbRefFields(Doc document) {
    FieldCursor field = document.fields();
    if (!nextIsText(field, "$ref") || !field.next() || !field.nameIs("$id")) {
      return 0;
    }
    return nextIsText(field, "$db") ? 3 : 2;
  }

  private static boolean nextIsText(FieldCursor field, String name) {
    return field.next() && field.nameIs(name) && field.type() == BsonTypes.STRING;
  }

  /**
   * Rejects dollar-prefixed field names at the top level of a replacement, unless they form a
   * DBRef.
   */
  static void checkTopNames(Doc replacement) {
    String before = "";
    FieldCursor field = replacement.fields();
    while (field.next()) {
      if (field.nameStartsWith('$')) {
        String name = field.name();
        checkDbRef(before, name, field.type());
        before = name;
      } else {
        requireIdAfterRef(before);
        before = "";
      }
    }
    requireIdAfterRef(before);
  }

  private static void checkDbRef(String before, String name, byte type) {
    switch (name) {
      case "$ref" -> {
        requireIdAfterRef(before);
        requireText(name, type);
      }
      case "$id" ->
          requireDbRef(
              before.equals("$ref"), "Found $id field without a $ref before it, which is invalid.");
      case "$db" -> {
        requireDbRef(
            before.equals("$id"), "Found $db field without a $id before it, which is invalid.");
        requireText(name, type);
      }
      default -> throw dollarPrefixed(name);
    }
  }

  private static void requireText(String name, byte type) {
    requireDbRef(
        type == BsonTypes.STRING,
        "The DBRef " + name + " field must be a String, not a " + BsonTypes.name(type));
  }

  private static void requireIdAfterRef(String before) {
    requireDbRef(!before.equals("$ref"), "The DBRef $ref field must be followed by a $id field");
  }

  private static void requireDbRef(boolean holds, String message) {
    if (!holds) {
      throw new TapdbException(ErrorCode.INVALID_DB_REF, message);
    }
  }

  static TapdbException dollarPrefixed(String name) {
    return new TapdbException(
        ErrorCode.DOLLAR_PREFIXED_FIELD_NAME,
        "The dollar ($) prefixed field '"
            + name
            + "' in '"
            + name
            + "' is not allowed in the context of an update's replacement document."
            + " Consider using an aggregation pipeline with $replaceWith.");
  }

  /** Rejects a document that an update has nested too deeply. */
  static void checkDepth(int depth, DocumentLimits limits) {
    if (depth > limits.maxDepth()) {
      throw new TapdbException(
          ErrorCode.OVERFLOW, "Document exceeds maximum nesting depth of " + limits.maxDepth());
    }
  }
}
