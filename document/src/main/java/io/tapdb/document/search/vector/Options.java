// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the fields of a part of a definition or query. A null counts as missing, and every mistake
 * has MongoDB's one code for them.
 *
 * @param owner what the document is called in a message
 */
record Options(String owner, Doc doc) {
  /** The options in a value that has to be a document. */
  static Options in(String owner, Value value) {
    if (!value.isDocument()) {
      throw mistake(owner + " must be a document");
    }
    return new Options(owner, value.doc());
  }

  static TapdbException mistake(String message) {
    return new TapdbException(ErrorCode.UNKNOWN_ERROR, message);
  }

  /** The error for a field, with a predicate such as "must be a string". */
  TapdbException wrong(String name, String predicate) {
    return mistake(owner + ": \"" + name + "\" " + predicate);
  }

  /** Refuses fields with other names. */
  Options only(String... names) {
    for (FieldCursor field = doc.fields(); field.next(); ) {
      if (!Arrays.asList(names).contains(field.name())) {
        throw wrong(field.name(), "is not one of its fields: " + String.join(", ", names));
      }
    }
    return this;
  }

  boolean has(String name) {
    return !doc.get(name).isNullish();
  }

  Value required(String name) {
    Value value = doc.get(name);
    if (value.isNullish()) {
      throw wrong(name, "is required");
    }
    return value;
  }

  /** The options in a field; none if it is missing. */
  Options options(String name) {
    String inner = owner + "." + name;
    return has(name) ? in(inner, doc.get(name)) : new Options(inner, Doc.EMPTY);
  }

  String string(String name) {
    Value value = required(name);
    if (!value.isString()) {
      throw wrong(name, "must be a string");
    }
    return value.string();
  }

  /** A string that is the path of a field. */
  String path(String name) {
    String path = string(name);
    if (FieldPath.of(path).hasEmptyPart() || path.indexOf(0) >= 0) {
      throw wrong(name, "must be the path of a field, such as a.b");
    }
    return path;
  }

  /** One of some words; the first if the field is missing. */
  String word(String name, String... words) {
    String word = has(name) ? string(name) : words[0];
    if (!Arrays.asList(words).contains(word)) {
      throw wrong(name, "must be one of " + String.join(", ", words));
    }
    return word;
  }

  /** A boolean that is false if the field is missing. */
  boolean flag(String name) {
    if (has(name) && doc.get(name).type() != BsonTypes.BOOLEAN) {
      throw wrong(name, "must be a boolean");
    }
    return has(name) && doc.get(name).bool();
  }

  int integer(String name, int min, int max) {
    Value value = required(name);
    double number = isPlainNumber(value) ? Numbers.toDouble(value) : Double.NaN;
    if (Math.rint(number) != number || number < min || number > max) {
      throw wrong(name, "must be an integer from " + min + " to " + max);
    }
    return (int) number;
  }

  /** The elements of an array that has some. */
  List<Value> elements(String name) {
    Value value = required(name);
    if (!value.isArray() || value.doc().isEmpty()) {
      throw wrong(name, "must be an array that is not empty");
    }
    return value.doc().values();
  }

  /** Search knows no decimals. */
  static boolean isPlainNumber(Value value) {
    return value.isNumber() && value.type() != BsonTypes.DECIMAL128;
  }
}
