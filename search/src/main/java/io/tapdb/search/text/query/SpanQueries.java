// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.search.text.Span;
import java.util.List;
import org.apache.lucene.index.Term;
import org.apache.lucene.queries.spans.SpanContainingQuery;
import org.apache.lucene.queries.spans.SpanFirstQuery;
import org.apache.lucene.queries.spans.SpanNearQuery;
import org.apache.lucene.queries.spans.SpanNotQuery;
import org.apache.lucene.queries.spans.SpanOrQuery;
import org.apache.lucene.queries.spans.SpanQuery;
import org.apache.lucene.queries.spans.SpanTermQuery;
import org.apache.lucene.queries.spans.SpanWithinQuery;

/** Translates the operator {@code span}. */
record SpanQueries(Fields fields, WordQueries words, Translation translation) {
  SpanQuery translate(Span span) {
    return switch (span) {
      case Span.Word word -> word(word);
      case Span.First first -> new SpanFirstQuery(translate(first.span()), first.end());
      case Span.Or or -> new SpanOrQuery(all(or.clauses()));
      case Span.Near near ->
          near.clauses().size() == 1
              ? translate(near.clauses().getFirst())
              : new SpanNearQuery(all(near.clauses()), near.slop(), near.inOrder());
      case Span.Subtract subtract ->
          new SpanNotQuery(translate(subtract.include()), translate(subtract.exclude()));
      case Span.Contains contains ->
          contains.inner()
              ? new SpanWithinQuery(translate(contains.big()), translate(contains.little()))
              : new SpanContainingQuery(translate(contains.big()), translate(contains.little()));
    };
  }

  private SpanQuery[] all(List<Span> clauses) {
    return clauses.stream().map(this::translate).toArray(SpanQuery[]::new);
  }

  private SpanQuery word(Span.Word word) {
    List<Fields.Text> found = fields.texts(List.of(word.path()));
    if (found.isEmpty()) {
      throw Fields.notIndexedAs(word.path().name(), "string");
    }
    Fields.Text field = found.getFirst();
    WordQueries.needPositions(field);
    return new SpanTermQuery(new Term(field.name(), words.normalized(field, word.query())));
  }
}
