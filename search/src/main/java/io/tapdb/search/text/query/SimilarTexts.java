// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Mapping;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.search.text.analysis.Analysis;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.lucene.queries.mlt.MoreLikeThis;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;

/** Translates {@code moreLikeThis}: Lucene chooses the most telling words of each field. */
final class SimilarTexts {
  private SimilarTexts() {}

  static Query translate(Operator.MoreLikeThis operator, Fields fields, WordQueries words) {
    Map<String, List<String>> texts = new TreeMap<>();
    operator.like().forEach(like -> collect(Value.of(like), "", texts));
    return Queries.anyOf(
        texts.keySet(),
        path ->
            words.inFields(
                List.of(SearchPath.of(path)),
                field -> like(field, texts.get(path), fields, words.analysis(field))));
  }

  private static void collect(Value value, String path, Map<String, List<String>> texts) {
    if (value.isString()) {
      texts.computeIfAbsent(path, unused -> new ArrayList<>()).add(value.string());
    } else if (value.isArray()) {
      value.doc().values().forEach(element -> collect(element, path, texts));
    } else if (value.isDocument() && path.length() < Mapping.MAX_PATH_CHARS) {
      for (FieldCursor field = value.doc().fields(); field.next(); ) {
        collect(field.value(), path.isEmpty() ? field.name() : path + "." + field.name(), texts);
      }
      if (texts.size() > Operator.MAX_CLAUSES) {
        throw new IndexSearcher.TooManyClauses();
      }
    }
  }

  private static Query like(
      Fields.Text field, List<String> texts, Fields fields, Analysis analysis) {
    double cost = texts.stream().mapToDouble(analysis::cost).sum();
    if (cost > Analysis.BUDGET) {
      throw SearchError.of("the texts of moreLikeThis are too long for their analyzer");
    }
    fields.meter().count((long) cost);
    try {
      MoreLikeThis chooser = new MoreLikeThis(fields.reader());
      chooser.setAnalyzer(analysis.analyzer());
      chooser.setFieldNames(new String[] {field.name()});
      chooser.setMinTermFreq(1);
      chooser.setMinDocFreq(1);
      return chooser.like(
          field.name(), texts.stream().map(StringReader::new).toArray(Reader[]::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
