// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Optional;
import java.util.function.Predicate;

/** What the keys of indexes mean for replacing one by another. */
final class IndexKeys {
  private static final String STAND_IN = "_standIn";
  private static final int MAX_FIELDS = 32;

  private IndexKeys() {}

  /** Whether a collection may be unable to have both: they have one key, or are text indexes. */
  static boolean mayExclude(Doc one, Doc other) {
    Predicate<Value> text = kind -> kind.sameBytes(Value.of("text"));
    return Docs.same(one.get("key"), other.get("key")) || (has(one, text) && has(other, text));
  }

  /**
   * An index that serves the same queries and refuses the same duplicates, but can exist next to
   * this one, because its key ends with a field that no document has. Empty for special kinds.
   */
  static Optional<Doc> standIn(Doc index) {
    Doc key = Docs.part(index, "key");
    if (has(index, Value::isString)
        || key.size() >= MAX_FIELDS
        || Docs.names(key).stream().anyMatch(path -> path.endsWith("$**"))) {
      return Optional.empty();
    }
    return Optional.of(
        new DocWriter()
            .put("key", new DocWriter().copyAll(key).put(STAND_IN, 1).build())
            .put("name", index.get("name").string() + STAND_IN)
            .copyAll(index.without("key", "name", "expireAfterSeconds"))
            .build());
  }

  private static boolean has(Doc index, Predicate<Value> kind) {
    Doc key = Docs.part(index, "key");
    return Docs.names(key).stream().map(key::get).anyMatch(kind);
  }
}
