// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.text.field.PathValues;
import io.tapdb.search.text.query.Translator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.search.Explanation;
import org.apache.lucene.search.Query;

/**
 * The results of {@code $search} or {@code $searchMeta}. Nothing is searched before it is asked.
 */
final class TextHits implements Hits {
  private final Search search;
  private final TextRequest request;
  private final Level level;
  private final Query query;
  private final Pages pages;
  private final Counts counts;
  private final Highlights highlights;
  private long returned;

  TextHits(Search search, Analyzer analyzer) throws IOException {
    this.search = search;
    request = search.request();
    level = search.level();
    if (request.returnStoredSource() && level.stored() == null) {
      throw SearchError.of(
          "returnStoredSource needs a storedSource in the definition of the index"
              + (level.isRoot() ? "" : ", for the field " + level.path()));
    }
    Translator translator = search.translator(null);
    query = translator.query(request.operator(), search.fields());
    counts = new Counts(search, query);
    highlights =
        request.highlight() == null
            ? null
            : new Highlights(search, translator.highlighted(), analyzer);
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
        search.scope().operation().meter().checkNow();
        Explanation why = search.searcher().explain(query, pages.document());
        row = Metadata.SEARCH_SCORE_DETAILS.attach(row, Value.of(details(why)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return row;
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

  private static Doc details(Explanation why) {
    return new DocWriter()
        .put("value", why.getValue().doubleValue())
        .put("description", why.getDescription().replace('\0', '/'))
        .putDocs("details", Stream.of(why.getDetails()).map(TextHits::details).toList())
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
    search.memory().close();
  }
}
