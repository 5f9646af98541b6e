// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.TtlRule;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.request.FindRequest;
import java.util.ArrayList;
import java.util.List;

/** Decides which documents the TTL indexes of a collection would delete at one time. */
public final class TtlCheck {
  private static final FindRequest.Options FILTER_ONLY =
      new FindRequest.Options(true, false, true, 0);

  private final List<ParsedQuery> rules = new ArrayList<>();

  /** TTL indexes have no effect on local data. */
  public TtlCheck(
      CollectionEntry collection, long nowMillis, Queries queries, Operation operation) {
    if (!collection.namespace().isLocal()) {
      for (TtlRule rule : TtlRule.of(collection)) {
        FindRequest expired = FindRequest.of(rule.namespace(), rule.filter(nowMillis), FILTER_ONLY);
        rules.add(queries.parse(expired.withCollation(rule.collation()), operation));
      }
    }
  }

  public boolean hasRules() {
    return !rules.isEmpty();
  }

  public boolean isExpired(Doc document) {
    return rules.stream().anyMatch(rule -> rule.filter().matches(document));
  }
}
