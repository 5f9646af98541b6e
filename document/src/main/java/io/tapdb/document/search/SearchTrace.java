// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Collects what {@code explain} shows of one search. Its size is bounded. */
public final class SearchTrace {
  /** The most elements of each of its lists. */
  public static final int MAX_LISTED = 100;

  private static final int MAX_NAME_CHARS = 300;

  private final boolean countsTerms;
  private final DocWriter facts = new DocWriter();
  private final Set<String> unindexedPaths = new TreeSet<>();
  private final List<Doc> terms = new ArrayList<>();
  private final List<Doc> vectorSearches = new ArrayList<>();

  /**
   * An empty trace.
   *
   * @param countsTerms false where the terms of the index could tell of documents that a view hides
   */
  public SearchTrace(String namespace, String index, boolean countsTerms) {
    this.countsTerms = countsTerms;
    facts.put("namespace", namespace).put("index", shortened(index));
  }

  /** A text for a report, cut to a length that no name of an index exceeds. */
  public static String shortened(String name) {
    return name.length() <= MAX_NAME_CHARS ? name : name.substring(0, MAX_NAME_CHARS) + "...";
  }

  public boolean countsTerms() {
    return countsTerms;
  }

  /** Notes which definition of the index answers, and of how many documents it lacks a field. */
  public void indexFound(int definitionVersion, long incompleteDocuments) {
    facts.put("indexFound", true).put("definitionVersion", definitionVersion);
    if (incompleteDocuments > 0) {
      facts.putCount("incompleteDocuments", incompleteDocuments);
    }
  }

  public void indexMissing(String reason) {
    facts.put("indexFound", false).put("reason", reason);
  }

  public void query(String text) {
    facts.put("query", text);
  }

  /**
   * Notes a path that matches nothing, because the index lacks the type that its operator reads.
   */
  public void unindexedPath(String path) {
    if (unindexedPaths.size() < MAX_LISTED) {
      unindexedPaths.add(shortened(path));
    }
  }

  public void term(String field, String term, int documents) {
    terms.add(
        new DocWriter()
            .put("field", shortened(field))
            .put("term", shortened(term))
            .put("documents", documents)
            .build());
  }

  public void vectorSearch(String path, Doc way) {
    if (vectorSearches.size() < MAX_LISTED) {
      vectorSearches.add(new DocWriter().put("path", shortened(path)).copyAll(way).build());
    }
  }

  /** Ends the trace. */
  public Doc build() {
    if (!unindexedPaths.isEmpty()) {
      facts.putTexts("unindexedPaths", unindexedPaths);
    }
    if (!terms.isEmpty()) {
      facts.putDocs("terms", terms);
    }
    if (!vectorSearches.isEmpty()) {
      facts.putDocs("vectorSearches", vectorSearches);
    }
    return facts.build();
  }
}
