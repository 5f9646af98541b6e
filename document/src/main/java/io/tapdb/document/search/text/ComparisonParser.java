// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Set;

/** Parses the operators that compare whole values: numbers, dates, tokens, ids and shapes. */
final class ComparisonParser {
  private static final Set<ValueKind> ORDERED =
      Set.of(ValueKind.NUMBER, ValueKind.DATE, ValueKind.STRING, ValueKind.OBJECT_ID);

  private ComparisonParser() {}

  static Operator equalTo(Spec spec) {
    Value value = spec.raw("value");
    if (ValueKind.OTHER.has(value)) {
      throw spec.invalid(
          "value", "must be a boolean, ObjectId, number, date, string, UUID or null");
    }
    // As in MongoDB, only `in` finds NaN and the infinities.
    boolean finite = !value.isNumber() || Double.isFinite(Numbers.toDouble(value));
    return new Operator.In(
        List.of(SearchPath.of(spec.text("path"))), finite ? List.of(value) : List.of());
  }

  static Operator in(Spec spec) {
    List<Value> values = spec.oneOrMore("value");
    ValueKind kind = ValueKind.of(values.get(0));
    if (kind == ValueKind.OTHER || kind == ValueKind.NULL || !values.stream().allMatch(kind::has)) {
      throw spec.invalid(
          "value",
          "must be booleans, ObjectIds, numbers, dates, strings or UUIDs, all of one type");
    }
    return new Operator.In(SearchPath.parseAll(spec), values);
  }

  static Operator range(Spec spec) {
    Operator.Bound lower = bound(spec, "gt", "gte");
    Operator.Bound upper = bound(spec, "lt", "lte");
    if (lower == null && upper == null) {
      throw spec.invalid("needs one of gt, gte, lt and lte");
    }
    if (lower != null && upper != null) {
      if (!ValueKind.of(lower.value()).has(upper.value())) {
        throw spec.invalid("must have bounds of one type");
      }
      int order = BsonOrder.compare(lower.value(), upper.value());
      if (order > 0 || (order == 0 && !(lower.inclusive() && upper.inclusive()))) {
        throw spec.invalid("must have a lower bound that is below its upper bound");
      }
    }
    return new Operator.Range(SearchPath.parseAll(spec), lower, upper);
  }

  private static Operator.Bound bound(Spec spec, String exclusive, String inclusive) {
    if (!spec.has(exclusive) && !spec.has(inclusive)) {
      return null;
    }
    String name = spec.oneOf(exclusive, inclusive);
    if (!ORDERED.contains(ValueKind.of(spec.raw(name)))) {
      throw spec.invalid(name, "must be a number, date, string or ObjectId");
    }
    return new Operator.Bound(spec.raw(name), name.equals(inclusive));
  }

  static Operator near(Spec spec) {
    List<SearchPath> paths = SearchPath.parseAll(spec);
    Value origin = spec.value("origin");
    if (origin.isDocument()) {
      return new Operator.NearPlace(
          paths, spec.read("origin", Shape::point), spec.positive("pivot"));
    }
    if (!ValueKind.NUMBER.has(origin) && !ValueKind.DATE.has(origin)) {
      throw spec.invalid("origin", "must be a number, a date or a GeoJSON point");
    }
    return new Operator.Near(paths, origin, spec.positive("pivot"));
  }

  static Operator geoWithin(Spec spec) {
    String kind = spec.oneOf("box", "circle", "geometry");
    Shape shape =
        switch (kind) {
          case "box" -> spec.read(kind, Shape::box);
          case "circle" -> spec.read(kind, Shape::circle);
          default -> spec.read(kind, Shape::parse);
        };
    if (kind.equals("geometry") && !shape.isAll(Shape.Area.class)) {
      throw spec.invalid(kind, "must be a Polygon or a MultiPolygon");
    }
    return new Operator.GeoWithin(SearchPath.parseAll(spec), shape);
  }

  static Operator geoShape(Spec spec) {
    String relation = spec.choice("relation", "contains", "disjoint", "intersects", "within");
    Shape shape = spec.read("geometry", Shape::parse);
    if (relation.equals("within") && !shape.isAll(Shape.Area.class)) {
      throw spec.invalid("geometry", "must be a Polygon or a MultiPolygon for the relation within");
    }
    return new Operator.GeoShape(SearchPath.parseAll(spec), shape, relation);
  }
}
