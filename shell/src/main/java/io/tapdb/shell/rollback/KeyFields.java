// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import java.util.List;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonNull;

/**
 * The fields that tell documents apart besides {@code _id}, which measurements may share.
 *
 * @param names the time field and the meta field; none in an ordinary collection
 */
record KeyFields(List<String> names) {
  static final KeyFields NONE = new KeyFields(List.of());

  /** The key fields of a collection as {@code listCollections} shows it. */
  static KeyFields of(BsonDocument listed) {
    BsonDocument series =
        listed.getDocument("options").getDocument("timeseries", new BsonDocument());
    return new KeyFields(
        Stream.of("timeField", "metaField")
            .filter(series::containsKey)
            .map(option -> series.getString(option).getValue())
            // a filter cannot name these
            .filter(name -> !name.startsWith("$"))
            .toList());
  }

  /** The filter for the document that a change applies to. */
  BsonDocument filter(LostChange change) {
    return filter(change.before() == null ? change.after() : change.before());
  }

  private BsonDocument filter(BsonDocument version) {
    BsonDocument filter = new BsonDocument("_id", new BsonDocument("$eq", version.get("_id")));
    // a delete without the earlier version has nothing but the id
    if (names.stream().anyMatch(version::containsKey)) {
      names.forEach(
          name -> filter.append(name, new BsonDocument("$eq", version.get(name, BsonNull.VALUE))));
    }
    return filter;
  }

  /** Whether a document with the id of a change can be the one that it applies to or has left. */
  boolean concern(LostChange change, BsonDocument present) {
    return filter(present).entrySet().containsAll(filter(change).entrySet())
        || present.equals(change.after());
  }
}
