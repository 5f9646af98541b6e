// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.index.OrdinaryKind;
import java.util.Collections;
import java.util.List;

/**
 * The option {@code timeseries} of a collection.
 *
 * @param metaField the field that tells its series apart; null if there is only one
 * @param maxSpanSeconds the time that one of MongoDB's buckets would cover at most
 */
public record TimeSeries(String timeField, String metaField, long maxSpanSeconds) {
  public static final String OPTION = "timeseries";

  /** The stored order has a name that no index of a user can have. */
  static final String ORDER_NAME = "*";

  /** Reads the stored options of a collection; null if it is no time series collection. */
  public static TimeSeries of(Doc options) {
    Value option = options.get(OPTION);
    if (option.isMissing()) {
      return null;
    }
    return new TimeSeries(
        option.doc().get("timeField").string(),
        metaFieldOf(option.doc()),
        Numbers.toLong(option.doc().get("bucketMaxSpanSeconds")));
  }

  /** Null if there is none, or it is the time or the id, which {@code $out} accepts. */
  public static String metaFieldOf(Doc option) {
    Value meta = option.get("metaField");
    boolean namesSeries =
        meta.isString() && !meta.sameBytes(option.get("timeField")) && !meta.string().equals("_id");
    return namesSeries ? meta.string() : null;
  }

  Doc orderSpec(Value collation) {
    return spec(ORDER_NAME, collation).put("hidden", true).build();
  }

  /** Whether it has a meta field, and an index can name both fields. */
  public boolean hasDefaultIndex() {
    return metaField != null
        && !metaField.isEmpty()
        && !timeField.isEmpty()
        && !timeField.startsWith("$");
  }

  /**
   * The index that is created with a collection that has a meta field. As in MongoDB, whose dumps
   * create it again, it does not take the collection's collation.
   */
  public Doc defaultIndex() {
    return spec(metaField + "_1_" + timeField + "_1", Value.MISSING).build();
  }

  private DocWriter spec(String name, Value collation) {
    DocWriter spec = new DocWriter().put("v", 2).open("key");
    if (metaField != null) {
      spec.put(metaField, 1);
    }
    return spec.put(timeField, 1).close().put("name", name).put(Collation.FIELD, collation);
  }

  /** Whether the stored order can do all that an index would. */
  static boolean followsOrder(CollectionEntry collection, IndexEntry index) {
    IndexEntry order = collection.indexes().getFirst();
    return order.isSeriesOrder()
        && index.definition().kind() instanceof OrdinaryKind
        && !index.isPartial()
        && !index.sparse()
        && !index.definition().refusesDuplicates()
        && index.spec().get(Collation.FIELD).sameBytes(order.spec().get(Collation.FIELD))
        && Collections.indexOfSubList(paths(order), paths(index)) == 0;
  }

  private static List<String> paths(IndexEntry index) {
    return index.fields().stream().map(field -> field.path().text()).toList();
  }
}
