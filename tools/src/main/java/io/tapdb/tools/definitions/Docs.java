// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares and edits small documents. */
final class Docs {
  private Docs() {}

  /** Whether two values are equal, whatever types their numbers have: JSON does not keep those. */
  static boolean same(Value one, Value other) {
    return (one.isMissing() || other.isMissing())
        ? one.isMissing() == other.isMissing()
        : BsonOrder.compare(one, other) == 0;
  }

  /**
   * Whether a file gives a number another type than it has in an equal value. A plain whole number
   * in a file stands for any type.
   */
  static boolean retypes(Value present, Value wanted) {
    if (wanted.isDocument() || wanted.isArray()) {
      return names(wanted.doc()).stream()
          .anyMatch(name -> retypes(present.doc().get(name), wanted.doc().get(name)));
    }
    return wanted.isNumber() && wanted.type() != BsonTypes.INT32 && wanted.type() != present.type();
  }

  /** Refuses a field that would be passed over, since it is probably misspelt. */
  static void allowOnly(Doc document, Collection<String> known) {
    for (String name : names(document)) {
      if (!known.contains(name)) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "\"" + name + "\" is none of " + String.join(", ", known));
      }
    }
  }

  /** The names of the fields of a document, in order. */
  static List<String> names(Doc document) {
    List<String> names = new ArrayList<>();
    FieldCursor field = document.fields();
    while (field.next()) {
      names.add(field.name());
    }
    return names;
  }

  /** The names of the fields in which two documents differ. */
  static Set<String> differences(Doc one, Doc other) {
    Set<String> names = new LinkedHashSet<>(names(one));
    names.addAll(names(other));
    names.removeIf(name -> same(one.get(name), other.get(name)));
    return names;
  }

  /** The document in a field; an empty one if the field is missing. */
  static Doc part(Doc document, String name) {
    Value value = document.get(name);
    if (!value.isMissing() && !value.isDocument()) {
      throw new TapdbException(ErrorCode.TYPE_MISMATCH, "\"" + name + "\" must be a document");
    }
    return value.isMissing() ? Doc.EMPTY : value.doc();
  }

  /** The documents in a field by the text in one of their fields, in order. */
  static Map<String, Doc> byName(Doc document, String array, String key) {
    if (document.has(array) && !document.get(array).isArray()) {
      throw new TapdbException(ErrorCode.TYPE_MISMATCH, "\"" + array + "\" must be an array");
    }
    Map<String, Doc> named = new LinkedHashMap<>();
    for (Doc each : Endpoint.documents(document.get(array))) {
      if (!each.get(key).isString() || named.put(each.get(key).string(), each) != null) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "each of \"" + array + "\" needs a \"" + key + "\" of its own");
      }
    }
    return named;
  }

  static Value array(Iterable<Doc> documents) {
    DocWriter array = DocWriter.array();
    documents.forEach(array::add);
    return array.buildArray();
  }

  /** Says how a field changes. */
  static String change(String name, Doc present, Doc wanted) {
    return change(name, present.get(name), wanted.get(name));
  }

  static String change(String name, Value present, Value wanted) {
    return name + " " + text(present) + " -> " + text(wanted);
  }

  static String text(Value value) {
    return value.isMissing() ? "none" : Json.write(value);
  }
}
