// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.Set;

/**
 * The options that tune MongoDB's storage engine. They have no effect, and are stored only so that
 * a dump takes them back to MongoDB.
 */
public final class EngineOptions {
  /** The option of a collection or an index. */
  public static final String OWN = CollectionEntry.ENGINE;

  /** The option of a collection for its indexes. */
  public static final String OF_INDEXES = CollectionEntry.INDEX_DEFAULTS;

  private static final String ENGINE = "wiredTiger";
  private static final String SETTINGS = "configString";

  private EngineOptions() {}

  /** Adds those that a collection is given to the options to store. */
  static void check(Doc given, DocWriter kept) {
    kept.put(OWN, stored(given.get(OWN)));
    if (given.has(OF_INDEXES)) {
      OptionFields defaults =
          OptionFields.of("create." + OF_INDEXES, given.get(OF_INDEXES), Set.of(OWN));
      Value engines = stored(defaults.optional(OWN, OptionType.OBJECT));
      if (!engines.isMissing()) {
        kept.open(OF_INDEXES).put(OWN, engines).close();
      }
    }
  }

  /** Validates the form of {@code storageEngine}; an empty one is missing. */
  static Value stored(Value option) {
    if (OptionType.OBJECT.check(OWN, option).isMissing() || option.doc().isEmpty()) {
      return Value.MISSING;
    }
    Value engine = only(ENGINE, option.doc());
    if (!engine.isDocument()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "'" + OWN + "." + ENGINE + "' must be a document");
    }
    Value settings = OptionType.STRING.check(SETTINGS, only(SETTINGS, engine.doc()));
    if (settings.isString() && settings.string().indexOf(0) >= 0) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "'" + SETTINGS + "' must not contain a null character");
    }
    return option;
  }

  private static Value only(String name, Doc part) {
    Doc others = part.without(name);
    if (!others.isEmpty()) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          "'" + OWN + "' has '" + others.firstName() + "' where only '" + name + "' is known");
    }
    return part.get(name);
  }
}
