// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.search;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.NearFilter;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.geo.Grid;
import io.tapdb.document.geo.KeySpan;
import io.tapdb.document.geo.NearQuery;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.geo.GeoKeys;
import io.tapdb.engine.plan.Fetch;
import io.tapdb.engine.plan.PlanNode;
import io.tapdb.engine.planner.Access;
import io.tapdb.engine.planner.PlanningScope;
import io.tapdb.engine.planner.SpecialAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers {@code $near} by a geospatial index, and offers such indexes for {@code $geoWithin} and
 * {@code $geoIntersects}.
 */
public final class GeoAccess implements SpecialAccess {
  @Override
  public boolean isRequiredBy(Filter filter) {
    return SearchFilters.of(filter).near() != null;
  }

  @Override
  public List<Access> required(PlanningScope scope) {
    NearFilter near = SearchFilters.of(scope.spec().filter()).near();
    if (near == null) {
      return List.of();
    }
    Value hint = scope.spec().hint();
    if (hint.isDocument() && hint.doc().has("$natural")) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "a search by distance cannot have the $natural order");
    }
    FieldPath path = near.path() == null ? onlyPath(scope, near.query()) : near.path();
    NearScan best =
        fields(scope.indexes(), near.query())
            .filter(field -> field.path().text().equals(path.text()))
            .map(
                field ->
                    new NearScan(
                        bounds(field.index, scope),
                        field.at,
                        near.query(),
                        Residual.of(scope, near),
                        scope.memoryBytes()))
            .max(
                Comparator.comparing(NearScan::canSeek)
                    .thenComparingLong(scan -> scan.bounds().boundedFields()))
            .orElseThrow(() -> noIndex(scope, "GEONEAR field=" + path + " "));
    return List.of(new Access(best.index().name(), best, scope.spec().sort() == null));
  }

  /** Whether a collection has an index that can answer a search at a given path. */
  public static boolean hasIndex(CollectionEntry collection, NearFilter near) {
    return fields(collection.indexes(), near.query())
        .filter(field -> !field.index.building() && !field.index.hidden())
        .anyMatch(field -> field.path().text().equals(near.path().text()));
  }

  /** A geospatial field of an index. */
  private record GeoField(IndexEntry index, int at) {
    FieldPath path() {
      return index.fields().get(at).path();
    }
  }

  /** The fields by which a search can be answered. */
  private static Stream<GeoField> fields(List<IndexEntry> indexes, NearQuery query) {
    List<GeoField> fields = new ArrayList<>();
    for (IndexEntry index : indexes) {
      if (index.definition().keys() instanceof GeoKeys keys && keys.grid().supports(query)) {
        IntStream.range(0, index.fields().size())
            .filter(keys::isGeospatial)
            .forEach(at -> fields.add(new GeoField(index, at)));
      }
    }
    return fields.stream();
  }

  /** The field that a {@code $geoNear} without a {@code key} means. */
  private static FieldPath onlyPath(PlanningScope scope, NearQuery query) {
    List<String> paths =
        fields(scope.indexes(), query).map(field -> field.path().text()).distinct().toList();
    if (paths.size() == 1) {
      return FieldPath.of(paths.getFirst());
    }
    if (scope.collection().isTimeSeries()) {
      throw new TapdbException(
          QueryErrorCode.GEO_NEAR_WITHOUT_KEY,
          "$geoNear on a time series collection needs a 'key'");
    }
    if (paths.size() > 1) {
      throw new TapdbException(
          ErrorCode.INDEX_NOT_FOUND,
          "There is more than one geospatial index on "
              + scope.collection().namespace()
              + "; unsure which to use for $geoNear. Give one of "
              + paths
              + " as its 'key'.");
    }
    boolean hasAny =
        scope.collection().indexes().stream()
            .anyMatch(index -> index.definition().keys() instanceof GeoKeys);
    throw hasAny
        ? noIndex(scope, "")
        : new TapdbException(
            ErrorCode.INDEX_NOT_FOUND,
            "$geoNear requires a 2d or 2dsphere index, but none were found");
  }

  /** Parse Server reads the field from the message, to create the index and ask again. */
  private static TapdbException noIndex(PlanningScope scope, String field) {
    return new TapdbException(
        scope.collection().isTimeSeries()
            ? QueryErrorCode.NEAR_NOT_ALLOWED
            : ErrorCode.NO_QUERY_EXECUTION_PLANS,
        "error processing query: "
            + field
            + "planner returned error :: caused by :: unable to find index for $geoNear query; a"
            + " GeoJSON point needs a 2dsphere index, a legacy pair in the plane a 2d index");
  }

  @Override
  public List<Access> optional(PlanningScope scope) {
    List<Access> found = new ArrayList<>(0);
    for (IndexEntry index : scope.indexes()) {
      if (index.definition().keys() instanceof GeoKeys keys) {
        FieldBounds bounds = bounds(index, scope);
        // documents without a shape are not in the index
        if (IntStream.range(0, index.fields().size())
            .anyMatch(i -> keys.isGeospatial(i) && bounds.fields().get(i) != null)) {
          PlanNode rows = new Fetch(bounds.scan(), Residual.of(scope, null));
          found.add(new Access(index.name(), rows, scope.spec().sort() == null));
        }
      }
    }
    return found;
  }

  /**
   * The bounds of all fields: a geospatial one has those of the first region that fits its grid.
   */
  private static FieldBounds bounds(IndexEntry index, PlanningScope scope) {
    GeoKeys keys = (GeoKeys) index.definition().keys();
    FieldBounds bounds = FieldBounds.of(index, scope);
    for (int i = 0; i < index.fields().size(); i++) {
      List<KeySpan> cells =
          keys.isGeospatial(i)
              ? cover(scope.conditions(), index.fields().get(i).path().text(), keys.grid())
              : null;
      bounds = cells == null ? bounds : bounds.withCells(i, cells);
    }
    return bounds;
  }

  /** The cells in which a document that meets all conditions has a shape at the path, or null. */
  private static List<KeySpan> cover(List<Filter> conditions, String path, Grid grid) {
    for (Filter condition : conditions) {
      List<KeySpan> cells = null;
      if (condition instanceof And and) {
        cells = cover(and.children(), path, grid);
      } else if (condition instanceof PathFilter leaf) {
        cells = cover(leaf, path, grid);
      }
      if (cells != null) {
        return cells;
      }
    }
    return null;
  }

  private static List<KeySpan> cover(PathFilter leaf, String path, Grid grid) {
    String own = leaf.path().text();
    if (leaf.geo() != null) {
      return own.equals(path) ? leaf.geo().cover(grid) : null;
    }
    if (leaf.elementFilter() == null || !path.startsWith(own + '.')) {
      return null;
    }
    String inside = path.substring(own.length() + 1);
    // in $elemMatch a number is a position in the element, in the index one in the array
    return FieldPath.arrayIndex(FieldPath.of(inside).first()) >= 0
        ? null
        : cover(List.of(leaf.elementFilter()), inside, grid);
  }
}
