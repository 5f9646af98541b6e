// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the fields of a document that comes from outside, and checks their types. A field must be
 * present unless the method says otherwise.
 *
 * @param errors makes the error for a field that is missing or not valid
 */
public record Fields(Doc document, Errors errors) {
  /** The wording and the code of the errors about one kind of document. */
  public interface Errors {
    /**
     * The error about one field.
     *
     * @param code the code that MongoDB gives such a mistake in a command
     * @param path the name of the field; for an element of an array, with a dot and its index
     * @param problem the end of a sentence that begins with the field
     */
    TapdbException of(ErrorCode code, String path, String problem);

    /** The errors of commands, which say what is wrong with a field of that subject. */
    static Errors ofCommand(String subject) {
      return (code, path, problem) ->
          new TapdbException(code, "BSON field '" + subject + "." + path + "' " + problem);
    }

    /** The errors about a message from another node, which are all protocol errors. */
    static Errors ofProtocol(String subject) {
      return (code, path, problem) ->
          new TapdbException(
              ErrorCode.PROTOCOL_ERROR,
              "the field '"
                  + path.split("\\.", 2)[0]
                  + "' of "
                  + subject
                  + " is missing or not valid");
    }

    /** The error for a value of the right type that makes no sense. */
    default TapdbException invalid(String name) {
      return of(ErrorCode.BAD_VALUE, name, "is not valid");
    }
  }

  /** Reads a document of a client, with the errors of commands. */
  public static Fields of(String subject, Doc document) {
    return new Fields(document, Errors.ofCommand(subject));
  }

  /** Refuses fields that are unknown or repeated. */
  public Fields only(Predicate<String> isKnown) {
    Set<String> seen = new HashSet<>();
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!isKnown.test(field.name())) {
        throw errors.of(ErrorCode.IDL_UNKNOWN_FIELD, field.name(), "is an unknown field.");
      }
      if (!seen.add(field.name())) {
        throw errors.of(ErrorCode.IDL_DUPLICATE_FIELD, field.name(), "is a duplicate field");
      }
    }
    return this;
  }

  public boolean has(String name) {
    return document.has(name);
  }

  /** A value of any type, or {@link Value#MISSING}. */
  public Value get(String name) {
    return document.get(name);
  }

  /** A value of that type, or {@link Value#MISSING} if the field is missing or null. */
  public Value get(String name, byte type) {
    Value value = get(name);
    return value.isNullish() ? Value.MISSING : checked(name, value, type);
  }

  /** A value of that type, unless the field is missing or null. */
  public Optional<Value> optional(String name, byte type) {
    return Optional.of(get(name, type)).filter(value -> !value.isMissing());
  }

  /** A value of any type. */
  public Value required(String name) {
    return present(name, get(name));
  }

  /** A value of that type; null counts as missing. */
  public Value required(String name, byte type) {
    return present(name, get(name, type));
  }

  /** A value of that type; null counts as another type. */
  public Value typed(String name, byte type) {
    return checked(name, required(name), type);
  }

  public String string(String name) {
    return typed(name, BsonTypes.STRING).string();
  }

  /** A 64-bit integer that is not negative. */
  public long count(String name) {
    long count = typed(name, BsonTypes.INT64).int64();
    if (count < 0) {
      throw errors.invalid(name);
    }
    return count;
  }

  public boolean flag(String name) {
    return typed(name, BsonTypes.BOOLEAN).bool();
  }

  /** A boolean that may be missing or null. */
  public boolean flag(String name, boolean otherwise) {
    return optional(name, BsonTypes.BOOLEAN).map(Value::bool).orElse(otherwise);
  }

  public Doc doc(String name) {
    return typed(name, BsonTypes.DOCUMENT).doc();
  }

  /** The fields of an embedded document, with the same errors. */
  public Fields in(String name) {
    return new Fields(doc(name), errors);
  }

  public UUID uuid(String name) {
    Value uuid = typed(name, BsonTypes.BINARY);
    if (uuid.binaryData().length != 2 * Long.BYTES) {
      throw errors.invalid(name);
    }
    return Uuids.of(uuid);
  }

  /** The constant whose name is the string in a field. */
  public <E extends Enum<E>> E choice(String name, E[] all) {
    String chosen = string(name);
    return Arrays.stream(all)
        .filter(each -> each.name().equals(chosen))
        .findFirst()
        .orElseThrow(() -> errors.invalid(name));
  }

  public List<String> strings(String name) {
    return list(name, typed(name, BsonTypes.ARRAY), BsonTypes.STRING, Value::string);
  }

  public List<Doc> docs(String name) {
    return each(name, Fields::document);
  }

  /** Reads each document of an array, with the same errors. */
  public <T> List<T> each(String name, Function<Fields, T> reader) {
    Value array = typed(name, BsonTypes.ARRAY);
    return list(
        name, array, BsonTypes.DOCUMENT, one -> reader.apply(new Fields(one.doc(), errors)));
  }

  /** Reads each element, all of one type, of an array that may be missing or null. */
  public <T> List<T> elements(String name, byte type, Function<Value, T> reader) {
    Value array = get(name, BsonTypes.ARRAY);
    return array.isMissing() ? List.of() : list(name, array, type, reader);
  }

  /** The error for a value of the right type that makes no sense, with the reason. */
  public TapdbException bad(String name, String why) {
    return errors.of(ErrorCode.BAD_VALUE, name, why);
  }

  private <T> List<T> list(String name, Value array, byte type, Function<Value, T> reader) {
    List<T> all = new ArrayList<>();
    FieldCursor element = array.doc().fields();
    while (element.next()) {
      Value value = element.value();
      if (value.type() != type) {
        throw wrongType(name + "." + element.name(), value, type);
      }
      all.add(reader.apply(value));
    }
    return all;
  }

  private Value present(String name, Value value) {
    if (value.isMissing()) {
      throw errors.of(ErrorCode.IDL_FAILED_TO_PARSE, name, "is missing but a required field");
    }
    return value;
  }

  private Value checked(String name, Value value, byte type) {
    if (value.type() != type) {
      throw wrongType(name, value, type);
    }
    return value;
  }

  private TapdbException wrongType(String path, Value value, byte type) {
    String types = BsonTypes.name(value.type()) + "', expected type '" + BsonTypes.name(type);
    return errors.of(ErrorCode.TYPE_MISMATCH, path, "is the wrong type '" + types + "'");
  }
}
