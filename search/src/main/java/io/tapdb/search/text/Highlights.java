// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.field.PathValues;
import io.tapdb.search.text.query.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.uhighlight.Passage;
import org.apache.lucene.search.uhighlight.PassageFormatter;
import org.apache.lucene.search.uhighlight.UnifiedHighlighter;

/**
 * Finds the passages of a hit that have the terms of its query. Lucene analyzes the document again
 * for that, so the index stores neither texts nor offsets.
 */
final class Highlights {
  /** Lucene takes this for the end of one value and the start of the next. */
  private static final String BETWEEN_VALUES = "\0";

  /** Lucene adds one to the number of passages. */
  private static final int MAX_PASSAGES = Integer.MAX_VALUE - 1;

  private final Search search;
  private final TextRequest.Highlight options;
  private final Query query;
  private final Map<LuceneField, UnifiedHighlighter> highlighters = new LinkedHashMap<>();

  Highlights(Search search, List<Query> terms, Analyzer analyzer) {
    this.search = search;
    options = search.request().highlight();
    query = new DisjunctionMaxQuery(terms, 0);
    Fields fields = search.fields();
    for (SearchPath path : options.paths()) {
      List<LuceneField> found = new ArrayList<>();
      for (Level level : fields.definition().levels().values()) {
        boolean inHits = level.path().equals(fields.level().path());
        if (inHits || (!level.isRoot() && fields.level().holds(level.path()))) {
          found.addAll(fieldsAt(path, fields.in(level)));
        }
      }
      if (found.isEmpty() && !path.wildcard()) {
        throw Fields.notIndexedAs(path.name(), "string or autocomplete, to be highlighted");
      }
      found.forEach(field -> highlighters.put(field, highlighter(field, analyzer)));
    }
  }

  private static List<LuceneField> fieldsAt(SearchPath path, Fields fields) {
    List<LuceneField> found = new ArrayList<>();
    for (String name : fields.expand(path)) {
      for (LuceneField.Kind kind :
          List.of(LuceneField.Kind.STRING, LuceneField.Kind.AUTOCOMPLETE)) {
        LuceneField field = new LuceneField(kind, fields.level().path(), name, path.multi());
        if (field.textType(fields.definition()) != null) {
          found.add(field);
        }
      }
    }
    return found;
  }

  private static UnifiedHighlighter highlighter(LuceneField field, Analyzer analyzer) {
    return UnifiedHighlighter.builderWithoutSearcher(analyzer)
        .withMaxNoHighlightPassages(0)
        .withWeightMatches(false)
        .withFormatter(new Formatter(field))
        .build();
  }

  /** The value of {@code searchHighlights} for a document of the level of the hits. */
  Value of(Doc hit) throws IOException {
    Map<List<String>, List<Value>> byPath = new LinkedHashMap<>();
    for (Map.Entry<LuceneField, UnifiedHighlighter> each : highlighters.entrySet()) {
      LuceneField field = each.getKey();
      List<Value> passages = passages(field, each.getValue(), hit);
      // One field speaks for a path. Grams come after strings, and mark whole words too.
      if (!passages.isEmpty()) {
        byPath.put(Arrays.asList(field.path(), field.multi()), passages);
      }
    }
    return Value.arrayOf(byPath.values().stream().flatMap(List::stream).toList());
  }

  private List<Value> passages(LuceneField field, UnifiedHighlighter highlighter, Doc hit)
      throws IOException {
    String all =
        PathValues.in(hit, search.level().inside(field.path())).stream()
            .filter(Value::isString)
            .map(Value::string)
            .collect(Collectors.joining(BETWEEN_VALUES));
    String text = all.substring(0, Math.min(all.length(), options.maxChars()));
    search.scope().operation().meter().count(hit.length() / 4 + 16L * text.length());
    if (text.isEmpty()) {
      return List.of();
    }
    Object found =
        highlighter.highlightWithoutSearcher(
            field.name(), query, text, Math.min(options.maxPassages(), MAX_PASSAGES));
    return found instanceof Value passages ? passages.doc().values() : List.of();
  }

  /** Makes an array of passages, each cut into the hits and the text between them. */
  private static final class Formatter extends PassageFormatter {
    private final Value path;

    Formatter(LuceneField field) {
      path =
          field.multi() == null
              ? Value.of(field.path())
              : Value.of(
                  new DocWriter().put("value", field.path()).put("multi", field.multi()).build());
    }

    @Override
    public Value format(Passage[] passages, String text) {
      DocWriter all = DocWriter.array();
      for (Passage passage : passages) {
        all.addOpen().put("score", (double) passage.getScore()).put("path", path);
        all.openArray("texts");
        int done = passage.getStartOffset();
        for (int i = 0; i < passage.getNumMatches(); i++) {
          int start = Math.max(done, passage.getMatchStarts()[i]);
          int end = Math.min(passage.getMatchEnds()[i], passage.getEndOffset());
          if (start < end) {
            piece(all, text.substring(done, start), "text");
            piece(all, text.substring(start, end), "hit");
            done = end;
          }
        }
        piece(all, text.substring(done, passage.getEndOffset()), "text");
        all.close().close();
      }
      return all.buildArray();
    }

    private static void piece(DocWriter texts, String value, String type) {
      if (!value.isEmpty()) {
        texts.addOpen().put("value", value).put("type", type).close();
      }
    }
  }
}
