// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import java.util.List;

/** The documents of the part {@code large}, and what is asked of them. */
final class LargeRows {
  static final int DOCUMENT_BYTES = 1024;
  static final Query COUNT = Query.count("{rank: {$lt: 100}}");

  /** What a document takes without the letters of its text. */
  private static final int OTHER_BYTES = 72;

  private static final int TENANTS = 1000;
  private static final int PAGE = 20;

  private LargeRows() {}

  /** Documents of text, with an index on a random key and one on tenant and time. */
  static Table table(int size) {
    return Table.of(
        "large",
        size,
        (writer, id, random) ->
            writer
                .put("key", Documents.key(id))
                .put("tenant", random.nextInt(TENANTS))
                .put("at", (long) id)
                .put("rank", random.nextInt(1000))
                .put("text", Prose.of(DOCUMENT_BYTES - OTHER_BYTES, random)),
        "{key: 1}",
        "{tenant: 1, at: 1}");
  }

  static Table withoutIndexes(Table table) {
    return new Table(table.collection(), table.size(), table.documents(), List.of());
  }

  static Query byId(Table table) {
    return Query.one(table::any);
  }

  static Query byKey(Table table) {
    return Query.one(random -> Filters.eq("key", Documents.key(random.nextInt(table.size()))));
  }

  /** The last documents of a tenant before some time. */
  static Query page(Table table) {
    return Query.sorted(
        (collection, random) ->
            collection
                .find(
                    Filters.and(
                        Filters.eq("tenant", random.nextInt(TENANTS)),
                        Filters.lte("at", random.nextLong(table.size()))))
                .sort(Sorts.descending("at"))
                .limit(PAGE));
  }

  static Operation update(Table table) {
    return (collection, random) -> collection.updateOne(table.any(random), Updates.inc("rank", 1));
  }
}
