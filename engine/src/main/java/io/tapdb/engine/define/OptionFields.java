// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.Set;

/**
 * Reads an option of {@code create} or {@code collMod} that is a document. A field that is null
 * counts as missing.
 *
 * @param path its name in messages, such as {@code collMod.index}
 */
record OptionFields(String path, Doc document) {
  /** Refuses anything but a document with some of these fields. */
  static OptionFields of(String path, Value option, Set<String> allowed) {
    FieldCursor field = OptionType.OBJECT.check(path, option).doc().fields();
    while (field.next()) {
      if (!allowed.contains(field.name())) {
        throw new TapdbException(
            ErrorCode.IDL_UNKNOWN_FIELD,
            "BSON field '" + path + "." + field.name() + "' is an unknown field.");
      }
    }
    return new OptionFields(path, option.doc());
  }

  Value optional(String name, OptionType type) {
    Value value = document.get(name);
    return value.isNullish() ? Value.MISSING : type.check(path + "." + name, value);
  }

  Value required(String name, OptionType type) {
    Value value = optional(name, type);
    if (value.isMissing()) {
      throw new TapdbException(
          ErrorCode.IDL_FAILED_TO_PARSE,
          "BSON field '" + path + "." + name + "' is missing but a required field");
    }
    return value;
  }
}
