// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.document.aggregate.PushedDownFind;
import io.tapdb.document.aggregate.Search;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.SearchTrace;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.searchindex.MissingIndexes;
import io.tapdb.engine.searchindex.OpenSearch;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.store.HistoryHold;
import io.tapdb.engine.store.Snapshot;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The hits of a search as the input of a pipeline. Their documents are fetched as they are needed,
 * and as of the snapshot of the search, also in later batches.
 */
final class SearchRows implements Rows, SearchScope {
  /**
   * What a search runs in.
   *
   * @param request for the collection that is searched
   */
  record Setting(
      Queries queries,
      SearchIndexes indexes,
      PipelineViews views,
      FindRequest request,
      CurrentOperation operation,
      boolean explained) {}

  private final Setting setting;
  private final Search search;
  private final CurrentOperation operation;
  private final long timestamp;
  private final Catalog catalog;
  private final CollectionEntry collection;
  private final Consumer<SearchRows> onClose;

  /** Null between batches. */
  private ReadView view;

  /** Whether the view is of the hold, and not of the pipeline. */
  private boolean reopened;

  private HistoryHold hold;
  private OpenSearch index;
  private Hits hits;

  /** Null except while an explained search begins. */
  private SearchTrace trace;

  /** The one row of {@code $searchMeta} until it is taken. */
  private Doc meta;

  private long skip;
  private long limit;
  private boolean needsDocuments = true;
  private long passed;

  /** How many empty rows are left where only their number matters; negative until it is known. */
  private long counted = -1;

  SearchRows(Setting setting, Search search, Consumer<SearchRows> onClose) {
    this.setting = setting;
    this.search = search;
    this.onClose = onClose;
    this.operation = setting.operation();
    this.view = setting.views().open();
    this.timestamp = view.timestamp();
    this.catalog = view.catalog();
    this.collection = catalog.find(setting.request().namespace());
  }

  /** Takes over what it can of the later stages, and returns the others. */
  Pipeline pushDown(Pipeline later) {
    PushedDownFind part = later.findPart();
    if (search.returnsMeta() || part.filter() != Always.TRUE || part.sort() != null) {
      return later;
    }
    skip = part.skip();
    limit = part.limit();
    Dependencies needed = part.rest().dependencies();
    needsDocuments = needed.isWhole() || !needed.paths().isEmpty() || !needed.metadata().isEmpty();
    return part.rest();
  }

  /** Runs the query. */
  void begin() {
    SearchQuery query = search.query();
    SearchIndexEntry entry = collection == null ? null : collection.searchIndex(query.index());
    if (entry != null) {
      index = setting.indexes().open(view.snapshot(), collection, entry, operation);
      if (trace != null) {
        trace.indexFound(
            index.definitionVersion(), index.read(state -> state.leftOut().documents()));
      }
      hits = index.read(state -> state.search(query, this));
    } else if (trace != null) {
      trace.indexMissing(MissingIndexes.reason(collection));
    } else {
      setting
          .indexes()
          .missing()
          .searched(setting.request().namespace(), collection, query.index());
    }
    if ((collection != null && search.returnsMeta()) || search.isMetaRead()) {
      Doc found = hits == null ? query.metaWithoutIndex() : index.read(state -> hits.meta());
      if (search.returnsMeta()) {
        meta = found;
      } else {
        search.meta().set(() -> found);
      }
    }
  }

  /** Runs the query, and returns its {@link SearchTrace}. */
  Doc beginTraced(boolean countsTerms) {
    trace =
        new SearchTrace(
            setting.request().namespace().toString(), search.query().index(), countsTerms);
    begin();
    Doc traced = trace.build();
    trace = null;
    // until the pipeline ends: once here, and once in the reply
    operation.queryMemory().part("the explanation of a search").resize(2L * traced.length());
    return traced;
  }

  /** The summary of its plan, for the log and the profiler. */
  String summary() {
    return "SEARCH { " + search.query().index() + " }";
  }

  @Override
  public Doc next() {
    if (hits == null || search.returnsMeta()) {
      Doc only = meta;
      meta = null;
      return only;
    }
    operation.meter().step();
    return index.read(state -> needsDocuments || limit > 0 ? nextHit() : nextCounted());
  }

  private Doc nextHit() {
    while ((limit == 0 || passed < skip + limit) && hits.next()) {
      if (passed++ < skip) {
        operation.meter().step();
      } else if (!needsDocuments) {
        return Doc.EMPTY;
      } else {
        Doc record = record(hits.recordId());
        // a transaction may have removed it between two batches
        if (record != null) {
          operation.examined(0, 1);
          return hits.row(record);
        }
      }
    }
    return null;
  }

  private Doc nextCounted() {
    counted = counted < 0 ? Math.max(0, hits.count() - skip) : counted;
    if (counted == 0) {
      return null;
    }
    counted--;
    return Doc.EMPTY;
  }

  private ReadView view() {
    if (view == null) {
      view = setting.views().open();
      if (view.timestamp() != timestamp) {
        closeView();
        Snapshot kept = hold == null ? null : setting.indexes().reopen(hold);
        if (kept == null) {
          throw new TapdbException(
              ErrorCode.SNAPSHOT_TOO_OLD,
              "the state that the search has read is no longer available");
        }
        view = new ReadView(kept, catalog);
        reopened = true;
      }
    }
    return view;
  }

  /** Closes the snapshot until the next batch. */
  void detach() {
    if (hold == null && hits != null && view != null && !search.returnsMeta()) {
      hold = setting.indexes().hold(timestamp);
    }
    if (index != null) {
      setting.indexes().pin(index);
    }
    closeView();
  }

  /** What its cursor pays besides the memory of the query. */
  long heldBytes() {
    return index == null ? 0 : index.cursorBytes();
  }

  private void closeView() {
    if (reopened) {
      view.close();
    } else if (view != null) {
      setting.views().close(view);
    }
    view = null;
    reopened = false;
  }

  @Override
  public void close() {
    onClose.accept(this);
    closeView();
    if (hits != null) {
      hits.close();
      hits = null;
    }
    if (index != null) {
      index.close();
      index = null;
    }
    if (hold != null) {
      hold.close();
      hold = null;
    }
  }

  @Override
  public Operation operation() {
    return operation;
  }

  @Override
  public long wanted() {
    return limit == 0 ? 0 : skip + limit;
  }

  @Override
  public boolean isExplained() {
    return setting.explained();
  }

  @Override
  public SearchTrace trace() {
    return trace;
  }

  @Override
  public Doc record(long recordId) {
    byte[] record = view().snapshot().record(collection.recordTable(), recordId);
    return record == null ? null : new Doc(record);
  }

  @Override
  public long[] matching(Filter filter, int most) {
    return MatchingRecords.of(setting, filter, ScanContext.borrowed(view(), collection), most);
  }

  @Override
  public boolean isIndexed(Filter filter) {
    return MatchingRecords.useIndex(setting, filter, ScanContext.borrowed(view(), collection));
  }

  @Override
  public <T> T derived(String name, Object key, Function<List<Doc>, T> derive) {
    CollectionEntry source = view().find(new Namespace(collection.namespace().database(), name));
    return setting
        .indexes()
        .derived(
            view.snapshot(),
            source == null || source.isTimeSeries() ? null : source,
            key,
            derive,
            operation);
  }
}
