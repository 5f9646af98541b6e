// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.vector.VectorDefinition;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.document.search.vector.VectorQuery;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.IndexSchema;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.schema.WriterUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.core.KeywordAnalyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriterConfig;

/** An index of the type {@code vectorSearch}. */
public final class VectorSchema implements IndexSchema {
  private final VectorDefinition definition;
  private final VectorFields fields;
  private final Analyzer analyzer = new KeywordAnalyzer();

  /** Null if the definition has none. */
  private final NestedRoot nestedRoot;

  private final Level top;
  private final Level nested;

  /** What is indexed of a record, or of each of its nested documents. */
  private record Level(List<FieldPath> vectors, FilterTerms filters) {}

  public VectorSchema(VectorDefinition definition) {
    this.definition = definition;
    this.fields = new VectorFields(definition.vectors());
    String root = definition.nestedRoot();
    this.nestedRoot = root == null ? null : new NestedRoot(FieldPath.of(root));
    this.top = level(definition, path -> !definition.isNested(path));
    this.nested = level(definition, definition::isNested);
  }

  private static Level level(VectorDefinition definition, Predicate<String> paths) {
    return new Level(
        definition.vectors().stream()
            .map(VectorField::path)
            .filter(paths)
            .map(FieldPath::of)
            .toList(),
        new FilterTerms(definition.filterPaths().stream().filter(paths).toList()));
  }

  @Override
  public List<Document> documents(Doc record) {
    Omissions omissions = new Omissions();
    ValueBudget budget = new ValueBudget(omissions);
    Document root =
        filled(nestedRoot == null ? new Document() : NestedRoot.newRoot(), top, record, budget);
    List<Document> block = new ArrayList<>();
    if (nestedRoot != null) {
      for (Value child : nestedRoot.children(record)) {
        if (!budget.take(definition.nestedRoot(), 1)) {
          break;
        }
        block.add(
            filled(NestedRoot.newChild(block.size()), nested, nestedRoot.alone(child), budget));
      }
    }
    block.add(root);
    omissions.noteIn(block, record);
    return block;
  }

  private Document filled(Document document, Level level, Doc source, ValueBudget budget) {
    level
        .vectors()
        .forEach(
            path -> fields.add(document, path.text(), path.valueIn(source), budget.omissions()));
    level.filters().add(document, source, budget);
    return document;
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
  public void configure(IndexWriterConfig config, WriterUse use) {
    fields.configure(config, use);
  }

  @Override
  public Hits search(SearchQuery any, MeteredSearcher searcher, SearchScope scope)
      throws IOException {
    if (!(any instanceof VectorQuery query)) {
      throw VectorFields.mistake(
          "the index "
              + any.index()
              + " has the type vectorSearch, which only $vectorSearch reads");
    }
    if (query.extras().contains(VectorQuery.Extra.STORED_SOURCE) && !definition.storesSource()) {
      throw VectorFields.mistake("returnStoredSource needs an index with a storedSource");
    }
    if (query.extras().contains(VectorQuery.Extra.TRACE) && !scope.isExplained()) {
      throw VectorFields.mistake("explainOptions is only for an explain");
    }
    try {
      return nearest(query, searcher, scope);
    } finally {
      searcher.cost().close();
    }
  }

  private Hits nearest(VectorQuery query, MeteredSearcher searcher, SearchScope scope)
      throws IOException {
    if (!definition.isNested(query.nearest().path())) {
      return fields.search(query, top.filters(), searcher, scope);
    }
    try (FilteredSearch search = fields.begin(query.nearest(), searcher, scope)) {
      search.require(
          query.filter(), nestedRoot.filterScope(new Records(nested.filters(), searcher, scope)));
      search.require(
          query.parentFilter(), NestedRoot.parents(new Records(top.filters(), searcher, scope)));
      boolean averages = query.scoreMode() == VectorQuery.ScoreMode.AVERAGE;
      return new NeighborHits(averages ? search.bestOnAverage() : search.best(), scope.operation());
    }
  }

  @Override
  public void close() {
    analyzer.close();
  }
}
