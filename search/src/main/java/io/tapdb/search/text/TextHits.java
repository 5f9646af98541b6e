// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.text.field.PathValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.Explanation;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Weight;

/**
 * The results of {@code $search} or {@code $searchMeta}. Nothing is searched before it is asked.
 */
final class TextHits implements Hits {
  /** As a string that grows, and in a document. */
  private static final int COPIES_OF_DETAILS = 3;

  private final Search search;
  private final TextRequest request;
  private final Level level;
  private final Query query;
  private final Pages pages;
  private final Counts counts;
  private final Highlights highlights;
  private long returned;

  /** Explains scores; null until one is asked for. */
  private Weight explaining;

  TextHits(Search search, Analyzer analyzer) throws IOException {
    this.search = search;
    request = search.request();
    level = search.level();
    if (request.returnStoredSource() && level.stored() == null) {
      throw SearchError.of(
          "returnStoredSource needs a storedSource in the definition of the index"
              + (level.isRoot() ? "" : ", for the field " + level.path()));
    }
    query = search.query(null);
    counts = new Counts(search, query);
    highlights = request.highlight() == null ? null : new Highlights(search, analyzer);
    pages = new Pages(search, query);
  }

  @Override
  public boolean next() {
    try {
      boolean found = pages.next();
      returned += found ? 1 : 0;
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public long recordId() {
    return pages.recordId();
  }

  @Override
  public Doc row(Doc record) {
    Doc hit = level.isRoot() ? record : part(record);
    Doc row = request.returnStoredSource() ? level.stored().cut(hit) : hit;
    row = Metadata.SEARCH_SCORE.attach(row, Value.of((double) pages.score()));
    row = Metadata.SEARCH_SEQUENCE_TOKEN.attach(row, Value.of(pages.token().encode()));
    if (!level.isRoot()) {
      row = Metadata.SEARCH_ROOT_DOCUMENT_ID.attach(row, record.get("_id"));
    }
    try {
      if (highlights != null) {
        row = Metadata.SEARCH_HIGHLIGHTS.attach(row, highlights.of(hit));
      }
      if (request.scoreDetails()) {
        row = withDetails(row);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return row;
  }

  private Doc withDetails(Doc row) throws IOException {
    search.cost().check();
    if (explaining == null) {
      explaining = search.searcher().createWeight(query, ScoreMode.COMPLETE, 1);
    }
    List<LeafReaderContext> leaves = search.searcher().getLeafContexts();
    LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(pages.document(), leaves));
    try (QueryMemory.Part memory = search.cost().part("the details of a score")) {
      // the description of an operator may repeat all that it contains
      memory.resize(COPIES_OF_DETAILS * search.cost().keptBytes() * search.translator().depth());
      search.cost().repeat();
      Explanation why = explaining.explain(leaf, pages.document() - leaf.docBase);
      return Metadata.SEARCH_SCORE_DETAILS.attach(row, Value.of(details(why)));
    } finally {
      search.cost().release();
    }
  }

  private Doc part(Doc record) {
    search.scope().operation().meter().pass(record.length());
    return PathValues.in(record, level.path()).stream()
        .filter(Value::isDocument)
        .skip(pages.part())
        .findFirst()
        .orElseThrow()
        .doc();
  }

  private Doc details(Explanation why) {
    search.cost().meter().pass(why.getDescription().length());
    return new DocWriter()
        .put("value", why.getValue().doubleValue())
        .put("description", why.getDescription().replace('\0', '/'))
        .putDocs("details", Stream.of(why.getDetails()).map(this::details).toList())
        .build();
  }

  @Override
  public Doc meta() {
    try {
      return counts.meta();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public long count() {
    if (request.order().start() != null) {
      return Hits.super.count();
    }
    try {
      return search.searcher().count(query) - returned;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    pages.close();
    search.close();
  }
}
