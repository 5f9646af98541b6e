// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.search.text.field.LuceneField;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.join.BitSetProducer;
import org.apache.lucene.search.join.QueryBitSetProducer;

/** Tells the documents of the levels of one index apart, for Lucene's joins. Thread-safe. */
public final class Levels {
  private final TextDefinition definition;
  private final Map<String, BitSetProducer> members = new ConcurrentHashMap<>();

  public Levels(TextDefinition definition) {
    this.definition = definition;
  }

  /** The level with this path, which must exist. */
  public Level at(String path) {
    Level level = definition.levels().get(path);
    if (level == null) {
      throw Fields.notIndexedAs(path, "embeddedDocuments");
    }
    return level;
  }

  /** Matches all documents of a level, with a score of one. */
  Query all(Level level) {
    return definition.levels().size() == 1
        ? MatchAllDocsQuery.INSTANCE
        : new ConstantScoreQuery(new TermQuery(new Term(LuceneField.LEVEL, level.path())));
  }

  /** The same as bits, which Lucene keeps for each segment as long as that lives. */
  BitSetProducer bits(Level level) {
    return members.computeIfAbsent(level.path(), unused -> new QueryBitSetProducer(all(level)));
  }
}
