// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Truth;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Reads the fields of a command. An unknown, missing or repeated field or one of a wrong type is
 * refused with MongoDB's error for it. An option that is null or undefined counts as missing, as
 * clients send those for what their users have left out.
 */
public final class Arguments {
  /** Fields that any command may have; they are handled before it runs. */
  private static final Set<String> GENERIC =
      Set.of(
          "$db",
          "$clusterTime",
          "$readPreference",
          "secondaryOk",
          "slaveOk",
          "$client",
          "$audit",
          "$oplogQueryData",
          "$replData",
          "$queryOptions",
          "lsid",
          "txnNumber",
          "autocommit",
          "startTransaction",
          "stmtId",
          "maxTimeMS",
          "maxTimeMSOpOnly",
          "readConcern",
          "writeConcern",
          "comment",
          "apiVersion",
          "apiStrict",
          "apiDeprecationErrors",
          "mayBypassWriteBlocking",
          "databaseVersion",
          "shardVersion",
          "help",
          "rawData",
          "operationKey");

  /** Required arrays for which null is a wrong type; for others it is a missing field. */
  private static final Set<String> NEVER_NULL =
      Set.of("documents", "updates", "deletes", "ops", "pipeline");

  private final String name;
  private final Doc command;

  /**
   * Has the {@link #bit} of every name in the command, or all bits. Most options are missing, and
   * this spares a search for each.
   */
  private long names;

  private Arguments(String name, Doc command, long names) {
    this.name = name;
    this.command = command;
    this.names = names;
  }

  /**
   * Reads a command that may only have these fields in addition to its name and the generic ones.
   *
   * @throws TapdbException for an unknown or repeated field
   */
  public static Arguments strict(Doc command, Set<String> allowed) {
    String name = command.firstName();
    Arguments arguments = new Arguments(name, command, bit(name));
    FieldCursor field = command.fields();
    field.next();
    List<String> seen = new ArrayList<>();
    while (field.next()) {
      String each = field.name();
      if (!allowed.contains(each) && !GENERIC.contains(each)) {
        throw arguments.unknown(each);
      }
      arguments.addOnce(seen, each);
    }
    return arguments;
  }

  private void addOnce(List<String> seen, String field) {
    if (seen.contains(field)) {
      throw new TapdbException(
          ErrorCode.IDL_DUPLICATE_FIELD,
          "BSON field '" + name + "." + field + "' is a duplicate field");
    }
    seen.add(field);
    names |= bit(field);
  }

  private static long bit(String field) {
    return 1L << Objects.hashCode(field);
  }

  /** Reads a command that may have any fields. */
  public static Arguments lenient(Doc command) {
    return new Arguments(command.firstName(), command, -1L);
  }

  /**
   * Reads a nested document; error messages call it by that name, such as {@code update.updates}.
   */
  public static Arguments part(String name, Doc document, Set<String> allowed) {
    Arguments arguments = new Arguments(name, document, 0);
    FieldCursor field = document.fields();
    List<String> seen = new ArrayList<>();
    while (field.next()) {
      String each = field.name();
      if (!allowed.contains(each)) {
        throw arguments.unknown(each);
      }
      arguments.addOnce(seen, each);
    }
    return arguments;
  }

  public static boolean isGeneric(String field) {
    return GENERIC.contains(field);
  }

  private TapdbException unknown(String field) {
    return new TapdbException(
        ErrorCode.IDL_UNKNOWN_FIELD,
        "BSON field '" + name + "." + field + "' is an unknown field" + endOfRefusal(field));
  }

  private static String endOfRefusal(String field) {
    return LeftOut.because(field).isEmpty() ? "." : LeftOut.because(field);
  }

  public Doc document() {
    return command;
  }

  public boolean has(String field) {
    return !value(field).isMissing();
  }

  /** Whether an option is there, and neither null nor undefined. */
  public boolean isGiven(String field) {
    return !value(field).isNullish();
  }

  /** The value as it is, or a missing one. */
  public Value value(String field) {
    return (names & bit(field)) == 0 ? Value.MISSING : command.get(field);
  }

  /** The value of the command's first field. */
  public Value first() {
    FieldCursor field = command.fields();
    field.next();
    return field.value();
  }

  public Doc document(String field, Doc otherwise) {
    Value value = value(field);
    if (value.isNullish()) {
      return otherwise;
    }
    if (!value.isDocument()) {
      throw wrongType(field, value, "object");
    }
    return value.doc();
  }

  public Doc requiredDocument(String field) {
    Value value = required(field);
    if (!value.isDocument()) {
      throw wrongType(field, value, "object");
    }
    return value.doc();
  }

  /** The documents of a required array. */
  public List<Doc> documents(String field) {
    List<Doc> documents = new ArrayList<>();
    FieldCursor element = array(field).fields();
    while (element.next()) {
      if (element.type() != BsonTypes.DOCUMENT) {
        throw wrongType(field + "." + element.name(), element.value(), "object");
      }
      documents.add(element.value().doc());
    }
    return documents;
  }

  /** The same for an array that is optional. */
  public List<Doc> documentsIfGiven(String field) {
    return isGiven(field) ? documents(field) : List.of();
  }

  /** A required array. */
  public Doc array(String field) {
    Value value = value(field);
    if (value.isMissing() || (value.isNullish() && !NEVER_NULL.contains(field))) {
      throw missing(field);
    }
    if (!value.isArray()) {
      throw wrongType(field, value, "array");
    }
    return value.doc();
  }

  /** The number of elements of an array, at least 1; also 1 for any other value. */
  public long size(String field) {
    Value value = value(field);
    if (!value.isArray()) {
      return 1;
    }
    long size = 0;
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      size++;
    }
    return Math.max(1, size);
  }

  public String string(String field, String otherwise) {
    Value value = value(field);
    if (value.isNullish()) {
      return otherwise;
    }
    if (!value.isString()) {
      throw wrongType(field, value, "string");
    }
    return value.string();
  }

  public String requiredString(String field) {
    Value value = required(field);
    if (!value.isString()) {
      throw wrongType(field, value, "string");
    }
    return value.string();
  }

  public boolean flag(String field, boolean otherwise) {
    Value value = value(field);
    return switch (value.type()) {
      case BsonTypes.MISSING, BsonTypes.NULL, BsonTypes.UNDEFINED -> otherwise;
      case BsonTypes.BOOLEAN -> value.bool();
      case BsonTypes.INT32, BsonTypes.INT64, BsonTypes.DOUBLE, BsonTypes.DECIMAL128 ->
          Truth.of(value);
      default -> throw wrongType(field, value, "bool");
    };
  }

  /** A whole number; a double is truncated, a decimal rounded. */
  public long number(String field, long otherwise) {
    Value value = value(field);
    if (value.isNullish()) {
      return otherwise;
    }
    if (!value.isNumber()) {
      throw wrongType(field, value, "long");
    }
    return Numbers.toOption(value);
  }

  /** A whole number that must not be negative. */
  public long count(String field, long otherwise) {
    return atLeast(0, field, number(field, otherwise));
  }

  private static long atLeast(long min, String field, long number) {
    if (number < min) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "BSON field '" + field + "' value must be >= " + min + ", actual value '" + number + "'");
    }
    return number;
  }

  /** The divisor for sizes in the reply. */
  public int scale() {
    return (int) Math.min(atLeast(1, "scale", number("scale", 1)), Integer.MAX_VALUE);
  }

  /** Returns these arguments if they have that field. */
  public Arguments require(String field) {
    if (!command.has(field)) {
      throw missing(field);
    }
    return this;
  }

  /** A value of any type that is {@linkplain #isGiven given}. */
  public Value required(String field) {
    Value value = value(field);
    if (value.isNullish()) {
      throw missing(field);
    }
    return value;
  }

  private TapdbException missing(String field) {
    return new TapdbException(
        ErrorCode.IDL_FAILED_TO_PARSE,
        "BSON field '" + name + "." + field + "' is missing but a required field");
  }

  /** A flag for which neither a number nor null will do. */
  public boolean bool(String field, boolean otherwise) {
    Value value = value(field);
    if (!value.isMissing() && value.type() != BsonTypes.BOOLEAN) {
      throw wrongType(field, value, "bool");
    }
    return value.isMissing() ? otherwise : value.bool();
  }

  /** The error for a value of a wrong type. */
  public TapdbException wrongType(String field, Value value, String expected) {
    return new TapdbException(
        ErrorCode.TYPE_MISMATCH,
        "BSON field '"
            + name
            + "."
            + field
            + "' is the wrong type '"
            + BsonTypes.name(value.type())
            + "', expected type '"
            + expected
            + "'");
  }
}
