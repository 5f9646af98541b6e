// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link.clone;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The fields of a request that may also be stored, as part of a job.
 *
 * @param subject what errors call the document
 */
public record Fields(String subject, Doc document) {
  /** Refuses fields that are unknown or repeated. */
  public Fields only(Predicate<String> isKnown) {
    Set<String> seen = new HashSet<>();
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!isKnown.test(field.name())) {
        throw refusal(ErrorCode.IDL_UNKNOWN_FIELD, field.name(), "is an unknown field.");
      }
      if (!seen.add(field.name())) {
        throw refusal(ErrorCode.IDL_DUPLICATE_FIELD, field.name(), "is a duplicate field");
      }
    }
    return this;
  }

  /** The value of a field that must be there. */
  public Value required(String name) {
    Value value = document.get(name);
    if (value.isMissing()) {
      throw refusal(ErrorCode.IDL_FAILED_TO_PARSE, name, "is missing but a required field");
    }
    return value;
  }

  /** The text of a field that must be there. */
  public String string(String name) {
    return typed(name, required(name), BsonTypes.STRING).string();
  }

  /** The value of a field of that type, unless it is missing or null. */
  public Optional<Value> optional(String name, byte type) {
    Value value = document.get(name);
    return value.isNullish() ? Optional.empty() : Optional.of(typed(name, value, type));
  }

  public boolean flag(String name, boolean otherwise) {
    return optional(name, BsonTypes.BOOLEAN).map(Value::bool).orElse(otherwise);
  }

  /** The elements of an array, which must all be of that type; none if it is missing. */
  public List<Value> elements(String name, byte type) {
    List<Value> elements = new ArrayList<>();
    FieldCursor each = optional(name, BsonTypes.ARRAY).map(Value::doc).orElse(Doc.EMPTY).fields();
    while (each.next()) {
      elements.add(typed(name + "." + each.name(), each.value(), type));
    }
    return elements;
  }

  /** The zone that the field {@code timezone} names. */
  public Optional<ZoneId> zone() {
    return optional("timezone", BsonTypes.STRING).map(name -> RunTimes.zoneOf(name.string()));
  }

  private Value typed(String name, Value value, byte type) {
    if (value.type() != type) {
      throw refusal(
          ErrorCode.TYPE_MISMATCH,
          name,
          "is the wrong type '"
              + BsonTypes.name(value.type())
              + "', expected type '"
              + BsonTypes.name(type)
              + "'");
    }
    return value;
  }

  /** The error for a value of the right type that makes no sense. */
  public TapdbException bad(String name, String why) {
    return refusal(ErrorCode.BAD_VALUE, name, why);
  }

  private TapdbException refusal(ErrorCode code, String name, String why) {
    return new TapdbException(code, "BSON field '" + subject + "." + name + "' " + why);
  }
}
