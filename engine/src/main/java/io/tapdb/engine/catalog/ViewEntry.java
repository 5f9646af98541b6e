// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.nio.charset.StandardCharsets;

/**
 * One view in the catalog. It has neither tables nor a UUID, and cannot be renamed.
 *
 * @param options {@code viewOn}, {@code pipeline} and, unless it is the simple one, {@code
 *     collation}
 * @param version timestamp of its last change
 */
public record ViewEntry(Namespace namespace, Doc options, long version) {
  /** The option that names the source of a view, and tells views from collections. */
  public static final String VIEW_ON = "viewOn";

  /** The option with the stages of a view. */
  public static final String PIPELINE = "pipeline";

  /** Keeps the options, but not the row or log entry that they are a part of. */
  public ViewEntry {
    options = options.detached();
  }

  /** The collection or view that it reads, which need not exist. */
  public Namespace source() {
    return new Namespace(namespace.database(), options.get(VIEW_ON).string());
  }

  /** The array of its stages. */
  public Value pipeline() {
    return options.get(PIPELINE);
  }

  /** Its document in {@code system.views}. */
  public Doc definition() {
    return new DocWriter().put("_id", namespace.toString()).copyAll(options).build();
  }

  /** The key of its row in the catalog's table. */
  byte[] key() {
    return namespace.toString().getBytes(StandardCharsets.UTF_8);
  }

  Doc encode() {
    return new DocWriter()
        .put("db", namespace.database())
        .put("view", namespace.collection())
        .put("options", options)
        .put("version", version)
        .build();
  }

  /** Whether a row of the catalog's table is that of a view. */
  static boolean isRow(Doc row) {
    return row.has("view");
  }

  static ViewEntry decode(Doc row) {
    return new ViewEntry(
        new Namespace(row.get("db").string(), row.get("view").string()),
        row.get("options").doc(),
        row.get("version").int64());
  }
}
