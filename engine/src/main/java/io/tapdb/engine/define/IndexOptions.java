// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.IndexKinds;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.PartialFilter;
import io.tapdb.engine.index.WildcardKind;
import io.tapdb.engine.index.geo.SphereKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts out which fields of a user's index specification count, and checks their types. */
final class IndexOptions {
  /** These are validated where they are used. */
  private static final Set<String> COMMON =
      Set.of(
          "key",
          "name",
          "v",
          "unique",
          "sparse",
          "hidden",
          "clustered",
          "expireAfterSeconds",
          Collation.FIELD,
          PartialFilter.OPTION,
          UniqueConversion.PREPARE,
          EngineOptions.OWN);

  private static final String BACKGROUND = "background";
  private static final Set<String> OBSOLETE = Set.of("ns", BACKGROUND, "dropDups");

  /** Old clients send these for any index; they count only if its kind has them. */
  private static final Map<String, OptionType> OF_SOME_KINDS =
      Map.of(
          "default_language", OptionType.STRING,
          "language_override", OptionType.STRING,
          "textIndexVersion", OptionType.NUMBER,
          "2dsphereIndexVersion", OptionType.NUMBER,
          "coarsestIndexedLevel", OptionType.NUMBER,
          "finestIndexedLevel", OptionType.NUMBER,
          "bucketSize", OptionType.NUMBER,
          "bits", OptionType.NUMBER,
          "min", OptionType.NUMBER,
          "max", OptionType.NUMBER);

  private IndexOptions() {}

  /**
   * The fields that count for an index of that kind; of a repeated one, the first.
   *
   * @param dropsUnknown whether unknown options are left out instead of refused
   */
  static Doc effective(Doc given, IndexKind kind, boolean dropsUnknown) {
    DocWriter effective = new DocWriter();
    Set<String> seen = new HashSet<>();
    FieldCursor field = given.fields();
    while (field.next()) {
      String name = field.name();
      OptionType type = OF_SOME_KINDS.get(name);
      Value value = type == null ? field.value() : type.check(name, field.value());
      if (COMMON.contains(name) || kind.options().contains(name)) {
        if (seen.add(name)) {
          effective.put(name, value);
        }
      } else if (type == null && !OBSOLETE.contains(name)) {
        refuse(name, dropsUnknown);
      }
    }
    return effective.build();
  }

  /** Adds those of the checked options that have no effect, but that MongoDB lists. */
  static void addIdle(Doc given, IndexKind kind, DocWriter spec) {
    Value background = given.get(BACKGROUND);
    if (OptionType.FLAG.includes(background)) {
      spec.put(BACKGROUND, KeyPatterns.isSet(background));
    }
    if (given.has("sparse") && !KeyPatterns.isSet(given, "sparse")) {
      spec.put("sparse", false);
    }
    for (String name : List.of("default_language", "language_override", "bucketSize")) {
      spec.put(name, kind.options().contains(name) ? Value.MISSING : given.get(name));
    }
    if (kind instanceof SphereKind) {
      List.of("coarsestIndexedLevel", "finestIndexedLevel")
          .forEach(name -> spec.put(name, given.get(name)));
    }
  }

  private static void refuse(String name, boolean dropsUnknown) {
    IndexKind owner = IndexKinds.withOption(name);
    if (owner != null) {
      throw new TapdbException(
          owner instanceof WildcardKind ? ErrorCode.BAD_VALUE : ErrorCode.CANNOT_CREATE_INDEX,
          "The field '" + name + "' is only allowed in a '" + owner.name() + "' index");
    }
    if (!dropsUnknown) {
      throw new TapdbException(
          ErrorCode.INVALID_INDEX_SPECIFICATION_OPTION,
          "The field '" + name + "' is not valid for an index specification");
    }
  }
}
