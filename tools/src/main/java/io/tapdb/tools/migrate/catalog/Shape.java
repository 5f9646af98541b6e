// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.catalog;

import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Listed;
import java.util.HexFormat;
import java.util.List;

/**
 * The definition of a collection or view.
 *
 * @param uuid missing for a view
 * @param indexes those that are ready, apart from that on {@code _id}
 */
public record Shape(Namespace name, Value uuid, Doc options, List<Doc> indexes) {
  /** What stays the same while a collection is renamed within its database. */
  public static String key(Namespace name, Value uuid) {
    return uuid.type() == BsonTypes.BINARY
        ? name.database() + "/" + HexFormat.of().formatHex(uuid.binaryData())
        : name.toString();
  }

  /** Its own key. */
  public String key() {
    return key(name, uuid);
  }

  public boolean isView() {
    return options.has("viewOn");
  }

  public boolean isCapped() {
    return isSet(options, "capped");
  }

  public boolean isSeries() {
    return options.has("timeseries");
  }

  public String timeField() {
    return text(options, "timeseries", "timeField");
  }

  public String metaField() {
    return text(options, "timeseries", "metaField");
  }

  /** The collection in which MongoDB stores a time series. */
  public String buckets() {
    return Scope.BUCKETS + name.collection();
  }

  /** Whether it is one of those that neither change streams nor transactions reach. */
  public boolean isAdministrative() {
    return name.isSystem() || name.database().equals("admin");
  }

  /** Whether the server deletes its documents by age. */
  public boolean expires() {
    return options.has(Adaptation.EXPIRY)
        || indexes.stream().anyMatch(index -> index.has(Adaptation.EXPIRY));
  }

  /** The form that makes its commands. */
  public Listed listed() {
    return new Listed(name, options);
  }
}
