// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index.geo;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.geo.Geometry;
import io.tapdb.document.geo.Grid;
import io.tapdb.document.geo.Locations;
import io.tapdb.engine.index.FieldValues;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.KeyMeter;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.KeySource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of a geospatial index: every combination of the cells of its geospatial fields and the
 * values of its other fields. A document without any shape has no keys.
 *
 * <p>A shape other than a point marks its field as multikey even if one cell covers it, so a search
 * of an index that is not multikey need not look into cells that have children.
 */
public final class GeoKeys implements KeySource {

  private final List<IndexField> fields = new ArrayList<>();
  private final List<IndexField> ordinary = new ArrayList<>();
  private final Grid grid;
  private final Collation collation;
  private final boolean refusesAmbiguous;

  GeoKeys(Doc spec, Grid grid) {
    this.grid = grid;
    this.refusesAmbiguous = SphereKind.putsGeoJsonFirst(spec);
    this.collation = KeyPatterns.collationOf(spec);
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      if (field.value().isString()) {
        fields.add(new IndexField(FieldPath.of(field.name()), false, IndexField.Form.DERIVED));
      } else {
        fields.add(IndexField.of(field.name(), field.value()));
        ordinary.add(fields.getLast());
      }
    }
  }

  @Override
  public List<IndexField> fields() {
    return fields;
  }

  public Grid grid() {
    return grid;
  }

  /** Whether the field at this position holds cells. */
  public boolean isGeospatial(int field) {
    return fields.get(field).form() == IndexField.Form.DERIVED;
  }

  @Override
  public IndexKeys of(Doc document, KeyMeter meter) {
    Combinations combinations = new Combinations(meter);
    for (int i = 0; i < fields.size(); i++) {
      if (isGeospatial(i)) {
        combinations.addCells(i, document);
      }
    }
    return combinations.hasShape ? combinations.withOrdinaryFields(document) : IndexKeys.NONE;
  }

  /** The keys of one document in the making. */
  private final class Combinations implements Grid.Keys {
    private final Map<Integer, List<Value>> cells = new HashMap<>();
    private final IndexKeys.Builder keys;
    private final KeyMeter meter;
    private final WorkMeter work;
    private final Value[] key = new Value[fields.size()];
    private List<Value> found;
    private boolean hasShape;
    private long multikey;

    Combinations(KeyMeter meter) {
      this.keys = new IndexKeys.Builder(fields, collation, meter);
      this.meter = meter;
      this.work = meter.work();
    }

    @Override
    public void accept(long cell) {
      found.add(Value.of(cell));
    }

    @Override
    public void noteNewFormat() {
      meter.noteNewFormat();
    }

    private boolean isLeftOut(Doc value) {
      boolean leftOut = grid.leavesOut(value, work);
      if (leftOut) {
        noteNewFormat();
      }
      return leftOut;
    }

    void addCells(int field, Doc document) {
      found = new ArrayList<>(1);
      boolean extended = false;
      for (Value shape : Locations.at(fields.get(field).path(), document, this::isLeftOut, work)) {
        work.step();
        try {
          if (refusesAmbiguous && meter.mayRefuse()) {
            Geometry.checkUnambiguous(shape, work);
          }
          extended |= grid.addKeys(shape, this, work);
        } catch (TapdbException invalid) {
          throw invalid.code() == ErrorCode.BAD_VALUE ? unfit(field, document, invalid) : invalid;
        }
      }
      multikey |= extended || found.size() > 1 ? 1L << field : 0;
      hasShape |= !found.isEmpty();
      cells.put(field, found.isEmpty() ? List.of(Value.NULL) : found);
    }

    IndexKeys withOrdinaryFields(Doc document) {
      long arrays = expand(document);
      for (int i = 0; i < fields.size(); i++) {
        if (!isGeospatial(i)) {
          multikey |= (arrays & 1) << i;
          arrays >>>= 1;
        }
      }
      return keys.build(multikey);
    }

    /** Adds all keys; returns a bit for each ordinary field with an array on its path. */
    private long expand(Doc document) {
      try {
        return FieldValues.expand(ordinary, document, values -> combine(0, values, 0));
      } catch (TapdbException refused) {
        if (refused.code() != ErrorCode.CANNOT_INDEX_PARALLEL_ARRAYS) {
          throw refused;
        }
        noteNewFormat();
        return expandApart(document, new Value[ordinary.size()], 0);
      }
    }

    /** Combines each value of this ordinary field with all values of the later ones. */
    private long expandApart(Doc document, Value[] values, int field) {
      if (field == values.length) {
        combine(0, values, 0);
        return 0;
      }
      work.pass(document.length());
      long[] later = new long[1];
      long own =
          FieldValues.expand(
              List.of(ordinary.get(field)),
              document,
              value -> {
                values[field] = value[0];
                later[0] = expandApart(document, values, field + 1);
              });
      return (own << field) | later[0];
    }

    /** Fills the key from this field on; {@code used} of the ordinary values are in it. */
    private void combine(int field, Value[] values, int used) {
      if (field == key.length) {
        keys.add(key);
        keys.checkSize();
      } else if (isGeospatial(field)) {
        for (Value cell : cells.get(field)) {
          key[field] = cell;
          combine(field + 1, values, used);
        }
      } else {
        key[field] = values[used];
        combine(field + 1, values, used + 1);
      }
    }
  }

  private TapdbException unfit(int field, Doc document, TapdbException reason) {
    Value id = document.get("_id");
    return new TapdbException(
        QueryErrorCode.GEO_KEYS,
        "Can't extract geo keys from '"
            + fields.get(field).path()
            + (id.isMissing() ? "'" : "' of the document with _id " + id)
            + ": "
            + reason.getMessage());
  }
}
