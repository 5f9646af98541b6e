// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index.geo;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.SphereGrid;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.KeySource;
import java.util.Set;
import java.util.stream.IntStream;

/** The {@code 2dsphere} index: any number of its fields hold GeoJSON or legacy pairs. */
public final class SphereKind implements IndexKind {
  private static final String NAME = "2dsphere";
  public static final String VERSION_FIELD = "2dsphereIndexVersion";
  public static final int VERSION = 3;

  /**
   * The version in which MongoDB reads GeoJSON that begins with a number as GeoJSON, and no longer
   * as a pair. Here such an index has the keys of version 3, and refuses the values on which the
   * two disagree.
   */
  private static final int GEO_JSON_FIRST = 4;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Doc storedKey(Doc keyPattern) {
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      KeyPatterns.checkPath(field.name());
      if (!field.value().sameBytes(Value.of(NAME))) {
        KeyPatterns.checkDirection(field.name(), field.value());
      }
    }
    return keyPattern;
  }

  @Override
  public Set<String> options() {
    return Set.of(VERSION_FIELD);
  }

  @Override
  public void complete(Doc given, DocWriter spec) {
    Value version = given.get(VERSION_FIELD);
    // an index of an old dump is built like a new one
    if (!version.isMissing()
        && IntStream.rangeClosed(1, GEO_JSON_FIRST)
            .noneMatch(v -> BsonOrder.equal(version, Value.of(v)))) {
      throw KeyPatterns.refused(
          "unsupported geo index version " + version + "; give 2dsphereIndexVersion: 3");
    }
    spec.put(VERSION_FIELD, putsGeoJsonFirst(given) ? GEO_JSON_FIRST : VERSION);
  }

  /** Whether an index has the version that MongoDB 8.3 gives it. */
  public static boolean putsGeoJsonFirst(Doc spec) {
    return BsonOrder.equal(spec.get(VERSION_FIELD), Value.of(GEO_JSON_FIRST));
  }

  @Override
  public boolean hasCostlyKeys() {
    return true;
  }

  @Override
  public KeySource keys(Doc spec) {
    return new GeoKeys(spec, new SphereGrid());
  }
}
