// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** An index on all fields, on those below a path, or on those that a projection chooses. */
public final class WildcardKind implements IndexKind {
  /** The option that chooses the fields. */
  public static final String PROJECTION = "wildcardProjection";

  private static final String ANY = "$**";
  private static final String BELOW = "." + ANY;

  @Override
  public String name() {
    return "wildcard";
  }

  /** With a string as its value, {@code $**} belongs to another kind. */
  @Override
  public boolean claims(Doc keyPattern) {
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      if (isWildcard(field.name()) && !field.value().isString()) {
        return true;
      }
    }
    return false;
  }

  private static boolean isWildcard(String name) {
    return name.equals(ANY) || name.endsWith(BELOW);
  }

  private static String rootOf(String wildcard) {
    return wildcard.substring(0, wildcard.length() - BELOW.length());
  }

  @Override
  public Doc storedKey(Doc keyPattern) {
    int wildcards = 0;
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      String name = field.name();
      KeyPatterns.checkDirection(name, field.value());
      if (!name.equals(ANY)) {
        KeyPatterns.checkPath(isWildcard(name) ? rootOf(name) : name);
      }
      if (isWildcard(name) && ++wildcards > 1) {
        throw new TapdbException(
            QueryErrorCode.WILDCARD_TWICE, "An index can have only one wildcard field");
      }
    }
    return keyPattern;
  }

  @Override
  public Set<String> options() {
    return Set.of(PROJECTION);
  }

  @Override
  public void complete(Doc given, DocWriter spec) {
    for (String option : List.of("unique", "sparse")) {
      if (KeyPatterns.isSet(given, option)) {
        throw KeyPatterns.refused(
            "Index type 'wildcard' does not support the " + option + " option");
      }
    }
    if (given.has("expireAfterSeconds")) {
      throw KeyPatterns.refused("Index type 'wildcard' cannot be a TTL index");
    }
    Doc key = given.get("key").doc();
    Value projection = given.get(PROJECTION);
    if (!projection.isMissing()) {
      checkProjection(key, projection);
    } else if (key.has(ANY) && key.size() > 1) {
      throw KeyPatterns.refused(
          "A compound wildcard index on all fields requires a '"
              + PROJECTION
              + "' that leaves out its other fields");
    }
    checkOtherFields(key, paths(given));
    spec.put(PROJECTION, projection);
  }

  private static void checkProjection(Doc key, Value projection) {
    if (!projection.isDocument()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "The field '"
              + PROJECTION
              + "' must be an object, but got "
              + BsonTypes.name(projection.type()));
    }
    if (!key.has(ANY)) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "The field '" + PROJECTION + "' is only allowed when 'key' has the field '$**'");
    }
    if (projection.doc().isEmpty()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "The '" + PROJECTION + "' field can't be an empty object");
    }
  }

  private static void checkOtherFields(Doc key, WildcardPaths paths) {
    FieldCursor field = key.fields();
    while (field.next()) {
      if (!isWildcard(field.name()) && paths.covers(field.name())) {
        QueryErrorCode projected =
            paths.isExclusion()
                ? QueryErrorCode.WILDCARD_KEEPS_FIELD
                : QueryErrorCode.WILDCARD_INCLUDES_FIELD;
        throw new TapdbException(
            key.has(ANY) ? projected : QueryErrorCode.WILDCARD_OVERLAPS_FIELD,
            "The wildcard must not overlap the other fields of its index, but it covers '"
                + field.name()
                + "'");
      }
    }
  }

  private static WildcardPaths paths(Doc spec) {
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      if (field.name().endsWith(BELOW)) {
        return WildcardPaths.below(rootOf(field.name()));
      }
    }
    Value projection = spec.get(PROJECTION);
    return WildcardPaths.of(projection.isMissing() ? Doc.EMPTY : projection.doc());
  }

  @Override
  public KeySource keys(Doc spec) {
    List<IndexField> fields = new ArrayList<>();
    int position = 0;
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      if (isWildcard(field.name())) {
        position = fields.size();
        fields.add(WildcardKeys.PATH);
      }
      fields.add(IndexField.of(field.name(), field.value()));
    }
    return new WildcardKeys(
        List.copyOf(fields), position, paths(spec), KeyPatterns.collationOf(spec));
  }
}
