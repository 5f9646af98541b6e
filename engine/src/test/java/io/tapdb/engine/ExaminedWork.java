// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import java.util.ArrayList;
import java.util.List;

/** An operation that adds up what is examined for it. */
public final class ExaminedWork implements Operation {
  public long keys;
  public long documents;

  /** The work of trials, and of plans that were given up. */
  public long tried;

  public boolean sorts;
  public String plan;

  /** Runs an aggregation to its end, in batches of 50. */
  public List<String> aggregate(TestEngine engine, AggregateRequest request) {
    return drain(engine.engine().reads().aggregate(request, this));
  }

  /** The same for a query. */
  public List<String> find(TestEngine engine, FindRequest request) {
    return drain(engine.engine().reads().find(request, false, this));
  }

  private List<String> drain(QueryCursor cursor) {
    List<String> results = new ArrayList<>();
    try (cursor) {
      int before;
      do {
        before = results.size();
        DocWriter batch = DocWriter.array();
        cursor.fill(batch, new QueryCursor.Batch(50, 1 << 24), this);
        batch.buildArray().doc().documents().forEach(each -> results.add(each.toString()));
        cursor.detach();
      } while (results.size() == before + 50);
    }
    return results;
  }

  @Override
  public void checkForInterrupt() {}

  @Override
  public void tried(long work) {
    tried += work;
  }

  @Override
  public void sorted() {
    sorts = true;
  }

  @Override
  public void plan(Object chosen) {
    plan = chosen.toString();
  }

  @Override
  public void examined(long moreKeys, long moreDocuments) {
    keys += moreKeys;
    documents += moreDocuments;
  }
}
