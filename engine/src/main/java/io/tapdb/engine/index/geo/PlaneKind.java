// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index.geo;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.geo.PlaneGrid;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.KeySource;
import java.util.List;
import java.util.Set;

/** The {@code 2d} index: its first field holds legacy pairs within a square. */
public final class PlaneKind implements IndexKind {
  private static final String NAME = "2d";
  private static final List<String> OPTIONS = List.of("bits", "min", "max");
  private static final int DEFAULT_BITS = 26;
  private static final int DEFAULT_BOUND = 180;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Doc storedKey(Doc keyPattern) {
    FieldCursor field = keyPattern.fields();
    for (int i = 0; field.next(); i++) {
      KeyPatterns.checkPath(field.name());
      if (field.value().sameBytes(Value.of(NAME)) != (i == 0)) {
        throw KeyPatterns.refused("2d has to be first in index, and can be there only once");
      }
      if (i > 0) {
        KeyPatterns.checkDirection(field.name(), field.value());
      }
    }
    return keyPattern;
  }

  @Override
  public Set<String> options() {
    return Set.copyOf(OPTIONS);
  }

  @Override
  public void complete(Doc given, DocWriter spec) {
    grid(given);

    OPTIONS.forEach(option -> spec.put(option, given.get(option)));
  }

  private static PlaneGrid grid(Doc spec) {
    double bits = number(spec, "bits", DEFAULT_BITS);
    double min = number(spec, "min", -DEFAULT_BOUND);
    double max = number(spec, "max", DEFAULT_BOUND);
    if (!(bits >= 1 && bits <= Integer.SIZE)) {
      throw invalid("bits for hash must be > 0 and <= 32, but " + bits + " bits were specified");
    }
    if (!(min < max) || !Double.isFinite(2 * max - 2 * min)) {
      throw invalid("region for hash must be finite and have positive area: " + min + " to " + max);
    }
    return new PlaneGrid((int) bits, min, max);
  }

  private static double number(Doc spec, String option, double otherwise) {
    Value value = spec.get(option);
    if (!value.isMissing() && !value.isNumber()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "The field '" + option + "' must be a number, not " + value);
    }
    return value.isMissing() ? otherwise : Numbers.toDouble(value);
  }

  private static TapdbException invalid(String reason) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, reason);
  }

  @Override
  public boolean supportsCollation() {
    return false;
  }

  @Override
  public boolean hasCostlyKeys() {
    return true;
  }

  @Override
  public KeySource keys(Doc spec) {
    return new GeoKeys(spec, grid(spec));
  }
}
