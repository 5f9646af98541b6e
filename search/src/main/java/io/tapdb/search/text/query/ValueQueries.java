// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Mapping;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.document.search.text.Shape;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.search.terms.KeyRange;
import io.tapdb.search.text.field.Geometries;
import io.tapdb.search.text.field.Keys;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.field.Scale;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.document.LatLonShape;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.ShapeField;
import org.apache.lucene.geo.LatLonGeometry;
import org.apache.lucene.index.Term;
import org.apache.lucene.queries.function.FunctionScoreQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/** Translates the operators that compare whole values. All but {@code near} score with one. */
public final class ValueQueries {
  /** A value in a set, and while that is sorted. */
  private static final int VALUE_BYTES = 16;

  private static final int KEY_BYTES = 64;

  /** A corner of a shape, with its edge in Lucene's tree. */
  private static final int CORNER_BYTES = 128;

  private static final int WORK_OF_VALUE = 32;

  private final Fields fields;
  private final Runnable counter;

  /** The counter runs for each query that an operator's paths lead to, and may throw. */
  public ValueQueries(Fields fields, Runnable counter) {
    this.fields = fields;
    this.counter = counter;
  }

  /**
   * The query of each path.
   *
   * @param query returns null for a path that lacks the right type
   * @param needed that type if its lack is an error, and null if the path just matches nothing
   */
  private Query atPaths(List<SearchPath> paths, String needed, Function<String, Query> query) {
    return Queries.anyOf(
        paths,
        path ->
            Queries.anyOf(
                fields.expand(path),
                name -> {
                  Query found = query.apply(name);
                  if (found == null && needed != null && !path.wildcard()) {
                    throw Fields.notIndexedAs(name, needed);
                  }
                  if (found == null) {
                    return Queries.NONE;
                  }
                  counter.run();
                  return found;
                }));
  }

  Query in(Operator.In in) {
    if (in.values().isEmpty()) {
      return Queries.NONE;
    }
    String needed = in.values().getFirst().isString() ? "token" : null;
    return new ConstantScoreQuery(atPaths(in.paths(), needed, path -> anyValue(path, in.values())));
  }

  /** Matches any of some values of one kind; null if the path lacks a type for that kind. */
  public Query anyValue(String path, List<Value> values) {
    ValueKind kind = ValueKind.of(values.getFirst());
    if (kind == ValueKind.NUMBER || kind == ValueKind.DATE) {
      Fields.Column column = fields.column(path, kind);
      if (column == null) {
        return null;
      }
      Scale scale = column.scale();
      return built(
          values.size(),
          (long) values.size() * VALUE_BYTES,
          () -> {
            long[] codes = values.stream().filter(scale::has).mapToLong(scale::encode).toArray();
            return codes.length == 1
                ? LongField.newExactQuery(column.name(), codes[0])
                : LongField.newSetQuery(column.name(), codes);
          });
    }
    Function<Value, BytesRef> keys = keys(path, kind);
    if (keys == null) {
      return null;
    }
    String field = fields.name(LuceneField.Kind.KEY, path);
    return built(
        values.size(),
        values.stream().mapToLong(value -> (long) KEY_BYTES + value.length()).sum(),
        () ->
            values.size() == 1
                ? new TermQuery(new Term(field, keys.apply(values.getFirst())))
                : new TermInSetQuery(field, values.stream().map(keys).toList()));
  }

  /** Charges a query of any size, for which Lucene sorts so many values or corners. */
  private Query built(int values, long bytes, Supplier<Query> query) {
    fields.cost().keep(bytes);
    // a long call runs on another thread, which has no gate
    LargeBuffers.admit(bytes);
    return fields
        .cost()
        .meter()
        .call((long) WORK_OF_VALUE * values, () -> LargeBuffers.take(bytes, query::get));
  }

  private Query ofShape(Shape shape, Supplier<Query> query) {
    int corners = shape.corners();
    fields.cost().comparesWith(corners);
    return built(corners, (long) corners * CORNER_BYTES, query);
  }

  private Function<Value, BytesRef> keys(String path, ValueKind kind) {
    List<Indexed> types = fields.types(path);
    if (kind == ValueKind.STRING) {
      Indexed.Token token = Mapping.find(types, Indexed.Token.class);
      return token == null ? null : value -> Keys.ofToken(value.string(), token);
    }
    boolean indexed =
        kind == ValueKind.NULL ? !types.isEmpty() : types.contains(new Indexed.Plain(kind));
    return indexed ? Keys::of : null;
  }

  /** As in MongoDB, a range of strings over a field of numbers is empty, and no error. */
  Query range(Operator.Range range) {
    String needed = anyBound(range.lower(), range.upper()).isString() ? "token" : null;
    return new ConstantScoreQuery(
        atPaths(
            range.paths(),
            needed,
            path -> {
              Query query = between(path, range.lower(), range.upper());
              boolean ofNumbers =
                  fields.level().names(path) && fields.type(path, Indexed.Numeric.class) != null;
              return query == null && ofNumbers ? Queries.NONE : query;
            }));
  }

  private static Value anyBound(Operator.Bound lower, Operator.Bound upper) {
    return (lower == null ? upper : lower).value();
  }

  /** Matches a range with one or two bounds; null if the path lacks a type for them. */
  public Query between(String path, Operator.Bound lower, Operator.Bound upper) {
    Value sample = anyBound(lower, upper);
    ValueKind kind = ValueKind.of(sample);
    if (kind == ValueKind.NUMBER || kind == ValueKind.DATE) {
      Fields.Column column = fields.column(path, kind);
      if (column == null) {
        return null;
      }
      Long from = column.scale().from(lower);
      Long to = column.scale().to(upper);
      return from == null || to == null || from > to
          ? Queries.NONE
          : LongField.newRangeQuery(column.name(), from, to);
    }
    Function<Value, BytesRef> keys =
        kind == ValueKind.STRING || kind == ValueKind.OBJECT_ID ? keys(path, kind) : null;
    if (keys == null) {
      return null;
    }
    fields.cost().keep(length(lower) + length(upper));
    return new KeyRange(
        fields.name(LuceneField.Kind.KEY, path),
        lower == null ? Keys.beforeKind(keys.apply(sample)) : keys.apply(lower.value()),
        upper == null ? Keys.afterKind(keys.apply(sample)) : keys.apply(upper.value()),
        lower != null && lower.inclusive(),
        upper != null && upper.inclusive());
  }

  private static long length(Operator.Bound bound) {
    return bound == null ? 0 : bound.value().length();
  }

  Query exists(Operator.Exists exists) {
    fields.onRead().accept(SearchPath.of(exists.path()));
    String mark = LuceneField.mark(fields.level().path(), exists.path());
    return new ConstantScoreQuery(new TermQuery(new Term(LuceneField.PRESENT, mark)));
  }

  Query near(Operator.Near near) {
    return atPaths(
        near.paths(),
        null,
        path -> {
          Fields.Column column = fields.column(path, ValueKind.of(near.origin()));
          if (column == null) {
            return null;
          }
          Value origin = near.origin();
          double at = origin.isNumber() ? Numbers.toDouble(origin) : (double) origin.int64();
          return new FunctionScoreQuery(
              new FieldExistsQuery(column.name()),
              Scores.closeness(column, at, near.pivot(), fields.cost()));
        });
  }

  Query nearPlace(Operator.NearPlace near) {
    Shape.Spot origin = near.origin();
    return atPoints(
        near.paths(),
        field ->
            LatLonPoint.newDistanceFeatureQuery(
                field, 1, origin.latitude(), origin.longitude(), near.pivot()));
  }

  Query geoWithin(Operator.GeoWithin within) {
    LatLonGeometry[] area = Geometries.of(within.shape());
    return atPoints(
        within.paths(),
        field ->
            ofShape(
                within.shape(),
                () ->
                    LatLonPoint.newGeometryQuery(
                        field, ShapeField.QueryRelation.INTERSECTS, area)));
  }

  private Query atPoints(List<SearchPath> paths, Function<String, Query> query) {
    return atPaths(
        paths,
        "geo",
        path ->
            fields.type(path, Indexed.Geo.class) == null
                ? null
                : query.apply(fields.name(LuceneField.Kind.POINT, path)));
  }

  Query geoShape(Operator.GeoShape shape) {
    ShapeField.QueryRelation relation =
        ShapeField.QueryRelation.valueOf(shape.relation().toUpperCase(Locale.ROOT));
    LatLonGeometry[] geometries = Geometries.of(shape.shape());
    return atPaths(
        shape.paths(),
        "geo with indexShapes: true",
        path ->
            fields.types(path).contains(new Indexed.Geo(true))
                ? new ConstantScoreQuery(
                    ofShape(
                        shape.shape(),
                        () ->
                            LatLonShape.newGeometryQuery(
                                fields.name(LuceneField.Kind.SHAPE, path), relation, geometries)))
                : null);
  }
}
