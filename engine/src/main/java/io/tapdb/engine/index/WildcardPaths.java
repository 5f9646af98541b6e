// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.projection.Projection;
import java.util.SplittableRandom;

/**
 * The paths that a wildcard index covers: those at or below an included path, unless they are at or
 * below an excluded one.
 */
final class WildcardPaths {
  private static final String ID = "_id";

  private final Dependencies included = new Dependencies();
  private final Dependencies excluded = new Dependencies();

  private WildcardPaths() {}

  /** Everything at and below one path. */
  static WildcardPaths below(String path) {
    WildcardPaths paths = new WildcardPaths();
    paths.included.add(path);
    return paths;
  }

  /**
   * What a projection leaves of a document, without {@code _id} unless it is included by name.
   *
   * @param projection empty for all fields
   * @throws TapdbException when it is malformed or does more than include or exclude
   */
  static WildcardPaths of(Doc projection) {
    WildcardPaths paths = new WildcardPaths();
    paths.collect("", projection);
    if (!projection.isEmpty()) {
      // refuses colliding paths, and inclusions next to exclusions
      Projection.stage(
          projection, new ParseContext(Operation.UNSTOPPABLE, 0, new SplittableRandom(0)));
    }
    boolean withId = paths.included.overlaps(ID);
    boolean excludes = paths.excluded.paths().stream().anyMatch(path -> !path.equals(ID));
    if (excludes || paths.included.paths().isEmpty()) {
      paths.included.addWhole();
    }
    if (!withId) {
      paths.excluded.add(ID);
    }
    return paths;
  }

  private void collect(String prefix, Doc projection) {
    FieldCursor field = projection.fields();
    while (field.next()) {
      Value value = field.value();
      String path = prefix + field.name();
      boolean flag = value.isNumber() || value.type() == BsonTypes.BOOLEAN;
      // also the fields of a DBRef, with which members of earlier versions could not build it
      if (("." + field.name()).contains(".$") || !(flag || value.isDocument())) {
        throw new TapdbException(
            QueryErrorCode.WILDCARD_COMPUTES,
            "A wildcardProjection can only include or exclude fields, but '"
                + path
                + "' is "
                + value);
      }
      if (flag) {
        (KeyPatterns.isSet(value) ? included : excluded).add(path);
      } else {
        collect(path + ".", value.doc());
      }
    }
  }

  /** Whether everything is covered that is not excluded. */
  boolean isExclusion() {
    return included.isWhole();
  }

  /** Whether the values at this path are indexed. */
  boolean covers(String path) {
    return included.covers(path) && !excluded.covers(path);
  }

  /** Whether the values at this path or at some path below it are indexed. */
  boolean reaches(String path) {
    return included.overlaps(path) && !excluded.covers(path);
  }

  /** Whether both versions of a document are certainly the same in these paths. */
  boolean areSame(Doc before, Doc after) {
    for (String path : included.paths()) {
      String name = FieldPath.of(path).first();
      if (!areSame(name, before.fields(), after.fields())) {
        return false;
      }
    }
    return !included.isWhole();
  }

  /** A name may occur twice, and each of its fields is indexed. */
  private static boolean areSame(String name, FieldCursor before, FieldCursor after) {
    while (toNext(name, before)) {
      if (!toNext(name, after) || !before.valueIsSame(after)) {
        return false;
      }
    }
    return !toNext(name, after);
  }

  private static boolean toNext(String name, FieldCursor fields) {
    while (fields.next()) {
      if (fields.name().equals(name)) {
        return true;
      }
    }
    return false;
  }
}
