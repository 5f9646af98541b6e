// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.List;

/** The checks of key patterns and options that the kinds of indexes share. */
public final class KeyPatterns {
  private KeyPatterns() {}

  /** Whether a field of the pattern has that string as its value. */
  public static boolean names(Doc keyPattern, String plugin) {
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      if (field.value().isString() && field.value().string().equals(plugin)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a flag of a specification is true, or a number other than 0. */
  public static boolean isSet(Doc spec, String flag) {
    return isSet(spec.get(flag));
  }

  /** The same for the value of the flag. */
  public static boolean isSet(Value value) {
    return value.type() == BsonTypes.BOOLEAN
        ? value.bool()
        : value.isNumber() && Numbers.toDouble(value) != 0;
  }

  /** The collation of a stored specification. */
  public static Collation collationOf(Doc spec) {
    return Collation.of(spec.get("collation"));
  }

  /** Refuses a path with an empty part, or with a dollar sign that no DBRef explains. */
  public static void checkPath(String path) {
    FieldPath parsed = FieldPath.of(path);
    if (parsed.hasEmptyPart()) {
      throw refused("Index keys cannot contain an empty field: '" + path + "'");
    }
    for (int i = 0; i < parsed.size(); i++) {
      String part = parsed.part(i);
      if (part.startsWith("$") && (i == 0 || !List.of("$ref", "$id", "$db").contains(part))) {
        throw refused("Index key contains an illegal field name: '" + path + "'");
      }
    }
  }

  /** Refuses anything but a positive or a negative number. */
  public static void checkDirection(String path, Value direction) {
    if (direction.sameBytes(Value.of("wildcard"))) {
      throw new TapdbException(
          QueryErrorCode.WILDCARD_WITHOUT_FIELD,
          "A wildcard index is written as {'" + path + ".$**': 1}");
    }
    if (direction.isString()) {
      throw refused(
          "Unknown index plugin '"
              + direction.string()
              + "' in field '"
              + path
              + "'"
              + LeftOut.because(direction.string()));
    }
    if (!direction.isNumber() || Numbers.isNaN(direction) || Numbers.toDouble(direction) == 0) {
      throw refused(
          "Values in the index key pattern must be numbers other than 0, but '"
              + path
              + "' is "
              + direction);
    }
  }

  /** The error for an index that cannot be created. */
  public static TapdbException refused(String reason) {
    return new TapdbException(ErrorCode.CANNOT_CREATE_INDEX, reason);
  }
}
