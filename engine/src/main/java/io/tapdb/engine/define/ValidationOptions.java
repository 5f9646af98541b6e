// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.validation.Validator;
import java.util.List;
import java.util.Set;

/**
 * Validates the form of the options {@code validator}, {@code validationLevel} and {@code
 * validationAction}.
 */
final class ValidationOptions {
  private static final Set<String> INTERNAL = Set.of("admin", "config", "local");

  private ValidationOptions() {}

  /** Adds those that are given to the options to store; an empty validator is none. */
  static void check(Doc given, DocWriter kept) {
    Value validator = given.get(Validator.OPTION);
    if (!validator.isMissing() && !validator.isDocument()) {
      throw CollectionOptions.wrongType(Validator.OPTION, validator, "object");
    }
    if (validator.isDocument() && !validator.doc().isEmpty()) {
      kept.put(Validator.OPTION, validator);
    }
    choice(given, Validator.LEVEL, List.of("off", "strict", "moderate"), kept);
    choice(given, Validator.ACTION, List.of("error", "warn", Validator.ERROR_AND_LOG), kept);
  }

  private static void choice(Doc given, String name, List<String> allowed, DocWriter kept) {
    Value value = given.get(name);
    if (!value.isMissing() && !value.isString()) {
      throw CollectionOptions.wrongType(name, value, "string");
    }
    if (value.isString() && !allowed.contains(value.string())) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "'" + name + "' must be one of " + allowed + ", not " + value);
    }
    kept.put(name, value);
  }

  /**
   * The options with the defaults that {@code collMod} spells out once it has touched validation.
   */
  static Doc withDefaults(Doc options) {
    Doc defaults =
        new DocWriter().put(Validator.LEVEL, "strict").put(Validator.ACTION, "error").build();
    return CollectionOptions.merged(defaults, options);
  }

  /** Checks that the validator in stored options, if there is one, is valid and allowed there. */
  static void checkValidator(Namespace namespace, Doc options, DefinitionParser parser) {
    if (options.has(Validator.OPTION)
        && (namespace.isSystem() || INTERNAL.contains(namespace.database()))) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          "Document validators are not allowed on "
              + namespace
              + ", to which the node itself may write");
    }
    parser.checkValidator(options);
  }
}
