// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.text.AnalyzerNames;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.document.search.vector.VectorQuery;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.cost.SearchCost;
import io.tapdb.search.schema.IndexSchema;
import io.tapdb.search.schema.WriterUse;
import io.tapdb.search.text.analysis.Analysis;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.text.field.DeadFields;
import io.tapdb.search.text.field.DynamicPaths;
import io.tapdb.search.text.field.LivePaths;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.field.RecordMapper;
import io.tapdb.search.text.query.Fields;
import io.tapdb.search.text.query.Levels;
import io.tapdb.search.text.query.Translator;
import io.tapdb.search.vector.VectorFields;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.DelegatingAnalyzerWrapper;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.CollectionStatistics;
import org.apache.lucene.search.TermStatistics;
import org.apache.lucene.search.similarities.BM25Similarity;
import org.apache.lucene.search.similarities.BooleanSimilarity;
import org.apache.lucene.search.similarities.Similarity;

/** An index of type {@code search}. */
public final class TextSchema implements IndexSchema {
  private final TextDefinition definition;
  private final Translator.Index index;

  /** The dynamic paths of the files. */
  private volatile DynamicPaths dynamicPaths = DynamicPaths.of(Set.of());

  private final Analyzer analyzer = new FieldAnalyzer();
  private final Similarity similarity = new FieldSimilarity();

  public TextSchema(TextDefinition definition) {
    this.definition = definition;
    index =
        new Translator.Index(
            definition,
            new Analyzers(definition.analyzers()),
            new Levels(definition),
            new VectorFields(definition.vectors()));
  }

  @Override
  public List<Document> documents(Doc record) {
    return map(record, dynamicPaths.forOverlay());
  }

  @Override
  public Function<Doc, List<Document>> mapper(boolean overlay) {
    DynamicPaths own = overlay ? dynamicPaths.forOverlay() : null;
    return record -> map(record, overlay ? own : dynamicPaths);
  }

  private List<Document> map(Doc record, DynamicPaths paths) {
    return new RecordMapper(definition, index.analyzers(), paths, index.vectors())
        .map(record, analyzer);
  }

  @Override
  public int recount(IndexReader files) throws IOException {
    int before = dynamicPaths.admitted().size();
    Set<String> live = LivePaths.dynamic(files, definition);
    dynamicPaths = DynamicPaths.of(live);
    return Math.max(0, before - live.size());
  }

  @Override
  public Set<Long> mendable(IndexReader files, int most) throws IOException {
    return LivePaths.mendable(files, dynamicPaths, most);
  }

  @Override
  public List<VectorField> vectors() {
    return definition.vectors();
  }

  @Override
  public Analyzer analyzer() {
    return analyzer;
  }

  @Override
  public Similarity similarity() {
    return similarity;
  }

  @Override
  public void configure(IndexWriterConfig config, WriterUse use) {
    index.vectors().configure(config, use);
    config.setMergePolicy(DeadFields.droppedBy(config.getMergePolicy(), definition));
  }

  @Override
  public Hits search(SearchQuery query, MeteredSearcher searcher, SearchScope scope)
      throws IOException {
    if (query instanceof VectorQuery nearest) {
      try (SearchCost cost = searcher.cost()) {
        Fields fields = new Fields(definition, definition.root(), searcher.getIndexReader(), cost);
        return index.vectors().search(nearest, new IndexedFilters(fields), searcher, scope);
      }
    }
    Translator translator = new Translator(index, searcher, scope);
    Search search = new Search(index, (TextRequest) query, searcher, scope, translator);
    Hits hits = null;
    try {
      hits = new TextHits(search, analyzer);
      return hits;
    } finally {
      if (hits == null) {
        search.close();
      }
    }
  }

  @Override
  public void close() {
    analyzer.close();
    index.analyzers().close();
  }

  /** The type of one of Lucene's fields if it holds text or grams, and otherwise null. */
  private Indexed textType(String name) {
    LuceneField field = LuceneField.parse(name);
    return field == null ? null : field.textType(definition);
  }

  private final class FieldAnalyzer extends DelegatingAnalyzerWrapper {
    /** Dynamic fields come and go, so the cache is emptied at this size. */
    private static final int MAX_CACHED = 4096;

    private final Map<String, Analyzer> byField = new ConcurrentHashMap<>();

    FieldAnalyzer() {
      super(PER_FIELD_REUSE_STRATEGY);
    }

    @Override
    protected Analyzer getWrappedAnalyzer(String field) {
      if (byField.size() > MAX_CACHED) {
        byField.clear();
      }
      return byField.computeIfAbsent(field, name -> analysis(textType(name)).analyzer());
    }

    private Analysis analysis(Indexed type) {
      if (type instanceof Indexed.Autocomplete grams) {
        return index.analyzers().grams(grams);
      }
      return index
          .analyzers()
          .named(type instanceof Indexed.Text text ? text.analyzer() : AnalyzerNames.KEYWORD);
    }
  }

  /** All three formulas use the same norms, so only a query asks for the type of a field. */
  private final class FieldSimilarity extends Similarity {
    private final Map<Indexed.Scoring, Similarity> formulas =
        Map.of(
            Indexed.Scoring.BM25, new BM25Similarity(),
            Indexed.Scoring.BOOLEAN, new BooleanSimilarity(),
            Indexed.Scoring.STABLE_TFL, new TermLengthSimilarity());

    @Override
    public SimScorer scorer(float boost, CollectionStatistics field, TermStatistics... terms) {
      Indexed type = textType(field.field());
      Indexed.Scoring scoring = Indexed.Scoring.BM25;
      if (type instanceof Indexed.Text text) {
        scoring = text.scoring();
      } else if (type instanceof Indexed.Autocomplete grams) {
        scoring = grams.scoring();
      }
      return formulas.get(scoring).scorer(boost, field, terms);
    }
  }
}
