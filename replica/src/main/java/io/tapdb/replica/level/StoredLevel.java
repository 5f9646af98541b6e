// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.level;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Engine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.request.UpdateStatement;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The feature level of the data, stored as a replicated document that every version stores and
 * copies like any other. So it always matches the data, also after a rollback or an initial sync.
 */
public final class StoredLevel {
  private static final Namespace VERSIONS = new Namespace("admin", "system.version");
  private static final Value VERSIONS_NAME = Value.of(VERSIONS.toString());
  private static final String ID = "featureLevel";
  private static final String LEVEL = "level";
  private static final String SINCE = "since";

  private StoredLevel() {}

  /** The level of the data as readers see them. */
  public static int read(Engine engine) {
    return number(stored(engine, ReadAt.NEWEST).get(LEVEL));
  }

  /**
   * The same for data that are never rolled back.
   *
   * @param commitPoint returns the timestamp of the commit point
   */
  public static int readCommitted(Engine engine, LongSupplier commitPoint) {
    return number(stored(engine, ReadAt.majority(commitPoint)).get(LEVEL));
  }

  private static Doc stored(Engine engine, ReadAt at) {
    return engine
        .reads()
        .findOne(target().withAt(at), false, Operation.UNSTOPPABLE)
        .orElse(Doc.EMPTY);
  }

  private static FindRequest target() {
    return FindRequest.ofSetting(VERSIONS, ID);
  }

  /**
   * The newest entry that may still be as versions without that level write it: all later ones are
   * of members that support the level. A timestamp later than all others if the data do not have
   * the level.
   */
  public static long since(Engine engine, int level) {
    Doc since = inner(stored(engine, ReadAt.NEWEST), SINCE);
    long earliest = -1;
    FieldCursor each = since.fields();
    while (each.next()) {
      if (Integer.parseInt(each.name()) >= level
          && Long.compareUnsigned(each.value().int64(), earliest) < 0) {
        earliest = each.value().int64();
      }
    }
    return earliest;
  }

  /**
   * The update that raises the level and never lowers it.
   *
   * @param newest the newest entry, after which all entries are of that level
   */
  public static UpdateStatement raiseTo(int level, long newest) {
    Doc update =
        new DocWriter()
            .open("$max")
            .put(LEVEL, level)
            .close()
            .open("$min")
            .putTimestamp(SINCE + "." + level, newest)
            .close()
            .build();
    return new UpdateStatement(target(), Value.of(update), List.of(), false, true);
  }

  /** The level that an oplog entry sets, 0 for an unrelated entry. */
  static int in(Doc entry) {
    if (!entry.get("ns").sameBytes(VERSIONS_NAME)) {
      return 0;
    }
    Doc object = inner(entry, "o");
    Value id = object.has("_id") ? object.get("_id") : inner(entry, "o2").get("_id");
    if (!id.isString() || !id.string().equals(ID)) {
      return 0;
    }
    // the whole document, or a diff
    Value level = object.get(LEVEL);
    return number(level.isMissing() ? inner(inner(object, "diff"), "u").get(LEVEL) : level);
  }

  private static Doc inner(Doc outer, String name) {
    Value value = outer.get(name);
    return value.isDocument() ? value.doc() : Doc.EMPTY;
  }

  private static int number(Value level) {
    return level.isNumber() ? (int) Numbers.toLong(level) : 0;
  }
}
