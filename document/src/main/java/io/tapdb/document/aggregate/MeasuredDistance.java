// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NearFilter;
import io.tapdb.document.geo.Locations;
import io.tapdb.document.geo.NearQuery;

/** Does the work of a geospatial index for {@link GeoNear}, row by row and without the order. */
record MeasuredDistance(NearFilter near) implements Stage {
  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      @Override
      public Doc next() {
        WorkMeter meter = operation().meter();
        for (Doc row = pull(); row != null; row = pull()) {
          NearQuery.Nearest nearest =
              near.query().nearest(Locations.at(near.path(), row, meter), meter);
          if (nearest != null) {
            return nearest.attachTo(row);
          }
        }
        return null;
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    near.addDependencies(needed);
    return false;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$_internalComputeGeoNearDistance", Filters.describe(near)).build();
  }
}
