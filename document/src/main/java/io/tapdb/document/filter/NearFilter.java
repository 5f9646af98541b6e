// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.geo.Locations;
import io.tapdb.document.geo.NearQuery;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * {@code $near} and {@code $nearSphere}: matches documents whose nearest shape is in a range of
 * distances. The order by distance is the work of the plan.
 *
 * @param path null for a {@code $geoNear} stage that leaves it to the only geospatial index; such a
 *     filter is only ever answered by a plan
 * @param operators the condition as it was written
 */
public record NearFilter(FieldPath path, NearQuery query, Doc operators, WorkMeter meter)
    implements Filter {
  static final Set<String> NAMES = Set.of("$near", "$nearSphere", "$geoNear");

  /** Parses a document of operators; null if none of them asks for the nearest. */
  static NearFilter parse(FieldPath path, Doc operators, WorkMeter meter) {
    FieldCursor field = operators.fields();
    while (field.next()) {
      if (field.nameIs("$near") || field.nameIs("$nearSphere") || field.nameIs("$geoNear")) {
        return new NearFilter(
            path, query(field.name(), field.value(), operators), operators, meter);
      }
    }
    return null;
  }

  private static NearQuery query(String operator, Value argument, Doc siblings) {
    boolean geoJson = argument.isDocument() && argument.doc().has("$geometry");
    // only the older form, with the limits next to the operator, has codes of its own
    Range range = new Range(geoJson ? number -> ErrorCode.BAD_VALUE : AnyErrorCode::of);
    range.read(siblings, operator);
    Value point = argument;
    if (geoJson) {
      range.read(argument.doc(), "$geometry");
      point = argument.doc().get("$geometry");
      if (!point.isDocument() || !point.doc().has("coordinates")) {
        throw LeafOperators.bad("$near requires geojson point, given " + point);
      }
    } else if (argument.isArray() && argument.doc().size() == 3) {
      // the oldest form has the greatest distance after the coordinates
      Doc numbers = argument.doc();
      range.max =
          Range.distance(
              "$maxDistance", numbers.get("2"), ErrorCode.BAD_VALUE, AnyErrorCode.of(18522));
      point = DocWriter.array().add(numbers.get("0")).add(numbers.get("1")).buildArray();
    }
    return NearQuery.around(point, operator.equals("$nearSphere"), range.min, range.max);
  }

  /** The limits of the distance, which stand next to the point. */
  private static final class Range {
    private final IntFunction<AnyErrorCode> code;
    private double min;
    private double max = Double.POSITIVE_INFINITY;

    Range(IntFunction<AnyErrorCode> code) {
      this.code = code;
    }

    void read(Doc options, String point) {
      FieldCursor field = options.fields();
      while (field.next()) {
        if (field.nameIs("$minDistance")) {
          min = distance(field.name(), field.value(), code.apply(16893), code.apply(16894));
        } else if (field.nameIs("$maxDistance")) {
          max = distance(field.name(), field.value(), code.apply(16895), code.apply(16896));
        } else if (!field.nameIs(point) && !field.nameIs("$uniqueDocs")) {
          boolean isOtherOperator = NAMES.contains(point) && !NAMES.contains(field.name());
          throw new TapdbException(
              isOtherOperator ? AnyErrorCode.of(34413) : code.apply(34413),
              "invalid argument in geo near query: " + field.name());
        }
      }
    }

    static double distance(String name, Value value, AnyErrorCode noNumber, AnyErrorCode negative) {
      if (!value.isNumber()) {
        throw new TapdbException(noNumber, name + " must be a number");
      }
      if (!(Numbers.toDouble(value) >= 0)) {
        throw new TapdbException(negative, name + " must be non-negative");
      }
      return Numbers.toDouble(value);
    }
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    if (path == null) {
      throw SearchFilters.nearNotAllowed();
    }
    return query.nearest(Locations.at(path, document, meter), meter) != null;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    needed.addWhole();
  }

  @Override
  public void describe(DocWriter into) {
    into.put(name(), operators);
  }

  /** Which indexes fit depends on the kind of the point too, but plans are only cached by name. */
  @Override
  public void shape(StringBuilder into) {
    into.append("near ").append(name().length()).append(':').append(name());
  }

  private String name() {
    return path == null ? "$geoNear" : path.text();
  }
}
