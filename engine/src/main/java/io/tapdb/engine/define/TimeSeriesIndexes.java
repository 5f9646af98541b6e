// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.PartialFilter;
import io.tapdb.engine.write.PlanBuilder;

/**
 * The rules for the indexes of a time series collection. It takes the same ones as in MongoDB, so
 * that a dump can be restored there.
 */
final class TimeSeriesIndexes {
  private static final Doc ON_ID = Json.parse("{v: 2, key: {_id: 1}, name: '_id_1'}");

  private TimeSeriesIndexes() {}

  /** Refuses a valid specification if the collection is a time series and cannot have it. */
  static void check(CollectionEntry collection, Doc spec) {
    if (!collection.isTimeSeries()) {
      return;
    }
    if (spec.has(UniqueConversion.UNIQUE) || spec.has(UniqueConversion.PREPARE)) {
      throw refused("unique indexes");
    }
    TimeSeries series = collection.timeSeries();
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      if (field.value().sameBytes(Value.of("text"))) {
        throw refused("text indexes");
      }
      if (!isMeta(series, field.name())) {
        checkField(field, field.nameIs(series.timeField()), spec);
      }
    }
    Collation own = collection.collation();
    if (spec.has(PartialFilter.OPTION)
        && !Collation.parse(spec.get(Collation.FIELD), own).equals(own)) {
      throw new TapdbException(
          ErrorCode.INDEX_OPTIONS_CONFLICT,
          "a partial index of a time series collection must have the collation of the collection");
    }
    if (spec.has(CollectionEntry.EXPIRY) && !expiresBySeries(series, spec)) {
      throw refused(
          "a TTL index, except on its timeField with a partialFilterExpression on its metaField; use the collection's expireAfterSeconds");
    }
  }

  private static void checkField(FieldCursor field, boolean isTime, Doc spec) {
    if (field.name().endsWith("$**")) {
      throw new TapdbException(
          QueryErrorCode.WILDCARD_TWICE,
          "a wildcard index of a time series collection must be within its metaField");
    }
    Value kind = field.value();
    if (!kind.isNumber() && (isTime || !kind.sameBytes(Value.of("2dsphere")))) {
      throw KeyPatterns.refused(
          "a time series collection cannot have a "
              + kind
              + " index on '"
              + field.name()
              + "', which is not in its metaField");
    }
    if (!isTime && KeyPatterns.isSet(spec, "sparse")) {
      throw refused("a sparse index on a measured field; use a partialFilterExpression");
    }
  }

  private static boolean expiresBySeries(TimeSeries series, Doc spec) {
    Value partial = spec.get(PartialFilter.OPTION);
    return spec.get("key").doc().has(series.timeField())
        && !partial.isMissing()
        && Filters.dependencies(PartialFilter.of(partial, Collation.SIMPLE).filter())
            .paths()
            .stream()
            .allMatch(path -> isMeta(series, path));
  }

  private static boolean isMeta(TimeSeries series, String path) {
    return series.metaField() != null && (path + ".").startsWith(series.metaField() + ".");
  }

  /** Gives a new collection the index by which its sources find what they have written. */
  static void addForSources(PlanBuilder plan, CollectionEntry created) {
    if (created.isTimeSeries() && created.options().has(CollectionEntry.SOURCES)) {
      Namespace name = created.namespace();
      Doc spec = IndexCollations.inherit(ON_ID, created.collation());
      plan.define(
          name.database(),
          created.uuid(),
          new DocWriter().put("createIndexes", name.collection()).copyAll(spec).build());
    }
  }

  /** Refuses a change after which sources would lack that index. */
  static void checkForSources(CollectionEntry changed) {
    if (changed.isTimeSeries()
        && changed.options().has(CollectionEntry.SOURCES)
        && changed.indexesOn(ON_ID.get("key").doc()).stream()
            .allMatch(index -> index.building() || index.isPartial())) {
      throw refused("sources without an index on {_id: 1}");
    }
  }

  private static TapdbException refused(String what) {
    return new TapdbException(
        ErrorCode.INVALID_OPTIONS, "a time series collection cannot have " + what);
  }
}
