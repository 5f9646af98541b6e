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

/** The {@code 2dsphere} index: any number of its fields hold GeoJSON or legacy pairs. */
public final class SphereKind implements IndexKind {
  private static final String NAME = "2dsphere";
  private static final String VERSION_FIELD = "2dsphereIndexVersion";
  private static final int VERSION = 3;

  /** Differs from the newest only in how MongoDB stores keys, so dumps with it can be restored. */
  private static final int OLDER_VERSION = 2;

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
    if (!version.isMissing()
        && !BsonOrder.equal(version, Value.of(VERSION))
        && !BsonOrder.equal(version, Value.of(OLDER_VERSION))) {
      throw KeyPatterns.refused(
          "unsupported geo index version " + version + "; leave 2dsphereIndexVersion out");
    }
    spec.put(VERSION_FIELD, VERSION);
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
