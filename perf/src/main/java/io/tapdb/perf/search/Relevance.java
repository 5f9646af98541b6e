// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.QueryBuilder;

/** The quality of the ranking, next to that of Lucene by itself with the same analyzer. */
record Relevance(Cranfield cranfield, SearchNode node, Figures figures) {
  private static final String FIELD = "text";

  void run() throws IOException {
    try (Analyzer standard = new StandardAnalyzer();
        Analyzer english = new EnglishAnalyzer()) {
      compare("lucene.standard", standard);
      compare("lucene.english", english);
    }
  }

  private void compare(String name, Analyzer analyzer) throws IOException {
    List<String> documents = cranfield.documents();
    node.load(name, documents.size(), id -> TextRows.document(id, documents.get(id)));
    node.createIndex(name, "search", TextRows.definition(name));
    node.awaitRest(name);
    double ours = cranfield.ndcg(query -> node.matching(name, cranfield.queries().get(query)));
    double plain = ofPlainLucene(analyzer);
    String row = "Cranfield: nDCG@10 with " + name;
    figures.note(row, Figures.OURS, ours, "");
    figures.note(row, "Lucene", plain, "");
    String both = String.format(Locale.ROOT, "%.5f to %.5f", ours, plain);
    figures.report().targets().judge(row, "no lower than Lucene's", ours >= plain, both);
  }

  private double ofPlainLucene(Analyzer analyzer) throws IOException {
    try (Directory directory = new ByteBuffersDirectory();
        IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(analyzer))) {
      // one segment, in which the numbers of the documents are their places
      for (String text : cranfield.documents()) {
        writer.addDocument(List.of(new TextField(FIELD, text, Field.Store.NO)));
      }
      try (DirectoryReader reader = DirectoryReader.open(writer)) {
        IndexSearcher searcher = new IndexSearcher(reader);
        QueryBuilder builder = new QueryBuilder(analyzer);
        return cranfield.ndcg(
            query ->
                top(searcher, builder.createBooleanQuery(FIELD, cranfield.queries().get(query))));
      }
    }
  }

  private static List<Integer> top(IndexSearcher searcher, Query query) {
    try {
      return Stream.of(searcher.search(query, Search.TOP).scoreDocs).map(hit -> hit.doc).toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
