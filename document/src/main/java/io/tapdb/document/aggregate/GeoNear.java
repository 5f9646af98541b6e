// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.NearFilter;
import java.util.List;

/**
 * {@code $geoNear}: the documents nearest to a point, in that order.
 *
 * <p>It is parsed into two stages. A {@link Match} with a {@link NearFilter} is answered by the
 * collection's index; this stage then copies distance and location from the metadata into fields.
 *
 * @param failure why the search is invalid, if that depends on the values of variables; otherwise
 *     null
 */
record GeoNear(Value specification, GeoNearArguments arguments, TapdbException failure)
    implements Stage {
  static final String NAME = "$geoNear";

  static List<Stage> parse(Value specification, PipelineContext context) {
    GeoNearArguments arguments = new GeoNearArguments(specification, context.expressions());
    Filter near;
    TapdbException failure = null;
    try {
      near = arguments.near();
    } catch (TapdbException invalid) {
      // a $lookup validates its pipeline before its variables have values
      if (!ExpressionText.mentions(specification, "$$")) {
        throw invalid;
      }
      near = arguments.anywhere();
      failure = invalid;
    }
    return List.of(
        new Match(Filters.and(List.of(near, arguments.query()))),
        new GeoNear(specification, arguments, failure));
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    if (failure != null) {
      input.close();
      throw failure;
    }
    return new TransformedRows(input, context.operation()) {
      @Override
      public Doc next() {
        Doc row = pull();
        return row == null ? null : withFields(row);
      }
    };
  }

  private Doc withFields(Doc row) {
    double distance = Metadata.GEO_NEAR_DISTANCE.of(row).float64() * arguments.multiplier();
    Doc result =
        arguments.distanceField() == null
            ? row
            : FieldEdit.set(row, arguments.distanceField(), Value.of(distance));
    return arguments.locationField() == null
        ? result
        : FieldEdit.set(result, arguments.locationField(), Metadata.GEO_NEAR_POINT.of(row));
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.add(Metadata.GEO_NEAR_DISTANCE);
    return false;
  }

  @Override
  public boolean keeps(String path) {
    String first = FieldPath.of(path).first();
    FieldPath location = arguments.locationField();
    FieldPath distance = arguments.distanceField();
    return (distance == null || !first.equals(distance.first()))
        && (location == null || !first.equals(location.first()));
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(NAME, specification).build();
  }
}
