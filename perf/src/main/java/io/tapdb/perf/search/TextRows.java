// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import static io.tapdb.perf.search.Figures.OURS;
import static io.tapdb.perf.search.Figures.THEIRS;

import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/**
 * The ten best matches for any of some words, next to PostgreSQL's full-text search with a GIN
 * index and {@code ts_rank}. Both sides stem English and drop its stop words.
 */
final class TextRows {
  private static final String NAME = "texts";
  private static final double SPEED_GOAL = 3;
  private static final int WRITES_PER_SECOND = 1000;

  private static final String RANKED =
      "SELECT id, ts_rank(words, query) AS rank FROM texts, to_tsquery('english', ?) query"
          + " WHERE words @@ query ORDER BY rank DESC LIMIT "
          + Search.TOP;

  private final Texts texts;
  private final SearchNode node;
  private final PostgresPeer peer;
  private final Figures figures;

  /** The peer may be null. */
  TextRows(Texts texts, SearchNode node, PostgresPeer peer, Figures figures) {
    this.texts = texts;
    this.node = node;
    this.peer = peer;
    this.figures = figures;
  }

  static String definition(String analyzer) {
    return "{analyzer: '" + analyzer + "', mappings: {fields: {text: {type: 'string'}}}}";
  }

  static BsonDocument document(int id, String text) {
    return new BsonDocument("_id", new BsonInt32(id)).append("text", new BsonString(text));
  }

  void build() throws SQLException {
    node.load(NAME, texts.indexed().size(), id -> document(id, texts.indexed().get(id)));
    node.createIndex(NAME, "search", definition("lucene.english"));
    if (peer != null) {
      peer.run(
          "CREATE TABLE texts (id int PRIMARY KEY, text text,"
              + " words tsvector GENERATED ALWAYS AS (to_tsvector('english', text)) STORED)");
      peer.load("INSERT INTO texts (id, text) VALUES (?, ?)", texts.indexed());
      peer.run("CREATE INDEX ON texts USING gin (words)", "VACUUM ANALYZE texts");
    }
    node.awaitRest(NAME);
  }

  void compare() throws IOException, InterruptedException {
    figures.warm(ours(texts.keywords()));
    compare("texts: top ten for three words", texts.keywords());
    compare("texts: top ten for a sentence", texts.sentences());
  }

  private void compare(String row, List<String> queries) throws IOException, InterruptedException {
    Map<String, Search> sides = new LinkedHashMap<>();
    if (peer != null) {
      List<String> anyWord = queries.stream().map(words -> words.replace(" ", " | ")).toList();
      sides.put(THEIRS, query -> peer.ids(RANKED, anyWord.get(query % anyWord.size())));
    }
    sides.put(OURS, ours(queries));
    sides.forEach(
        (side, search) -> {
          double hits =
              IntStream.range(0, Math.min(100, queries.size()))
                  .map(query -> search.top(query).size())
                  .average()
                  .orElseThrow();
          figures.note(row + ", results", side, hits, "");
        });
    figures.compareSpeed(row, sides, SPEED_GOAL);
  }

  private Search ours(List<String> queries) {
    return query -> node.matching(NAME, queries.get(query % queries.size()));
  }

  UnderWrites.Workload workload() {
    List<String> all = texts.indexed();
    return new UnderWrites.Workload(
        NAME,
        all.size(),
        WRITES_PER_SECOND,
        (id, version) -> document(id, all.get(version % all.size())),
        ours(texts.keywords()));
  }
}
