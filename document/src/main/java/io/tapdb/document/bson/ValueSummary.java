// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

/** Formats values and fields for error messages; large ones as type and size only. */
public final class ValueSummary {
  private static final int MAX_BYTES = 1024;

  private ValueSummary() {}

  public static String value(Value value) {
    return value.length() > MAX_BYTES
        ? "<" + BsonTypes.name(value.type()) + " of " + value.length() + " bytes>"
        : value.toString();
  }

  public static String field(String name, Value value) {
    return "{" + name + ": " + value(value) + "}";
  }

  /** The {@code _id} of the document for messages: {@code {_id: 1}}, or {@code {no id}}. */
  public static String identity(Doc document) {
    Value id = document.get("_id");
    return id.isMissing() ? "{no id}" : field("_id", id);
  }
}
