// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.SearchTrace;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Mapping;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.text.field.LuceneField;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.join.ToChildBlockJoinQuery;
import org.apache.lucene.search.join.ToParentBlockJoinQuery;

/** Tells {@code explain} what has become of the operators of a search. */
record QueryTracer(SearchTrace trace, Fields fields) {
  /** Lucene prints a part of a query in a buffer that grows, and then copies that. */
  private static final int COPIES_OF_TEXT = 3;

  /** Notes the paths at which an operator matches nothing without failing. */
  void paths(Operator operator) {
    switch (operator) {
      case Operator.Text text -> ofWords(text.paths());
      case Operator.Phrase phrase -> ofWords(phrase.paths());
      case Operator.TermPattern pattern -> ofWords(pattern.paths());
      case Operator.QueryString text -> ofWords(List.of(SearchPath.of(text.defaultPath())));
      case Operator.In in ->
          in.values().stream().findFirst().ifPresent(value -> ofValues(in.paths(), value));
      case Operator.Range range ->
          ofValues(range.paths(), (range.lower() == null ? range.upper() : range.lower()).value());
      case Operator.Near near -> ofValues(near.paths(), near.origin());
      case Operator.Exists exists -> ofValues(List.of(SearchPath.of(exists.path())), Value.NULL);
      default -> {}
    }
  }

  private void ofWords(List<SearchPath> paths) {
    for (SearchPath path : paths) {
      if (fields.texts(List.of(path)).isEmpty()) {
        trace.unindexedPath(path.name());
      }
    }
  }

  private void ofValues(List<SearchPath> paths, Value sample) {
    for (SearchPath path : paths) {
      if (fields.expand(path).stream().noneMatch(name -> holds(name, ValueKind.of(sample)))) {
        trace.unindexedPath(path.name());
      }
    }
  }

  private boolean holds(String path, ValueKind kind) {
    List<Indexed> types = fields.level().typesAt(path);
    return switch (kind) {
      case NULL -> !types.isEmpty();
      case STRING -> Mapping.find(types, Indexed.Token.class) != null;
      case NUMBER -> Mapping.find(types, Indexed.Numeric.class) != null;
      default -> types.contains(new Indexed.Plain(kind));
    };
  }

  /**
   * Notes a query, and how many documents have each of its words.
   *
   * @param rewritten the same with the terms that its fuzzy words stand for
   */
  void query(Query translated, Query rewritten, IndexSearcher searcher) throws IOException {
    try (QueryMemory.Part memory = fields.cost().part("the text of a search's query")) {
      memory.resize(COPIES_OF_TEXT * fields.cost().keptBytes());
      trace.query(QueryText.of(translated, fields.definition()));
    }
    if (trace.countsTerms()) {
      // rewriting also drops the parts of a query that cannot match
      for (Term word : firstWords(translated, rewritten)) {
        fields.cost().check();
        // unlike the frequency in the index, a count leaves out deleted documents
        trace.term(QueryText.field(word.field()), word.text(), searcher.count(new TermQuery(word)));
      }
    }
  }

  private Set<Term> firstWords(Query... queries) {
    TreeSet<Term> words = new TreeSet<>();
    QueryVisitor collector =
        new QueryVisitor() {
          @Override
          public void consumeTerms(Query query, Term... terms) {
            Stream.of(terms).filter(QueryTracer.this::isWord).forEach(words::add);
            while (words.size() > SearchTrace.MAX_LISTED) {
              words.pollLast();
            }
          }

          @Override
          public void visitLeaf(Query query) {
            // Lucene's joins hide what they contain
            if (query instanceof ToParentBlockJoinQuery join) {
              join.getChildQuery().visit(this);
            } else if (query instanceof ToChildBlockJoinQuery join) {
              join.getParentQuery().visit(this);
            }
          }

          @Override
          public QueryVisitor getSubVisitor(BooleanClause.Occur occur, Query parent) {
            return this;
          }
        };
    Stream.of(queries).forEach(query -> query.visit(collector));
    return words;
  }

  private boolean isWord(Term term) {
    LuceneField field = LuceneField.parse(term.field());
    return field != null && field.textType(fields.definition()) != null;
  }
}
