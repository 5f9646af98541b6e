// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.SynonymEntry;
import io.tapdb.search.cost.SearchCost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.synonym.SynonymGraphFilter;
import org.apache.lucene.analysis.synonym.SynonymMap;
import org.apache.lucene.util.CharsRef;
import org.apache.lucene.util.CharsRefBuilder;

/** The synonyms of one collection, which widen the words of a query. Immutable. */
public final class Thesaurus {
  private static final int MAX_PAIRS = 1_000_000;

  /** What Lucene takes while it builds its map. */
  private static final int INPUT_BYTES = 192;

  private static final int PAIR_BYTES = 12;

  private final Analysis analysis;
  private final SynonymMap map;

  /**
   * Reads the documents of a collection of synonyms.
   *
   * @throws TapdbException that names the first document that is none
   */
  public Thesaurus(String collection, List<Doc> documents, Analysis analysis, SearchCost cost) {
    this.analysis = analysis;
    SynonymMap.Builder builder = new SynonymMap.Builder(true);
    long pairs = 0;
    long bytes = 0;
    try (QueryMemory.Part memory = cost.part("synonyms")) {
      for (Doc document : documents) {
        SynonymEntry entry = SynonymEntry.parse(collection, document);
        long more = (long) entry.input().size() * entry.synonyms().size();
        pairs += more;
        if (pairs > MAX_PAIRS) {
          throw SearchError.of(collection + " has more than " + MAX_PAIRS + " pairs of synonyms");
        }
        bytes +=
            more * PAIR_BYTES + (long) entry.input().size() * INPUT_BYTES + 4L * document.length();
        memory.resize(bytes);
        List<CharsRef> outputs = phrases(entry.synonyms(), cost);
        for (CharsRef input : phrases(entry.input(), cost)) {
          for (CharsRef output : outputs) {
            cost.meter().pass(input.length + output.length);
            builder.add(input, output, false);
          }
        }
      }
      map = cost.meter().call(bytes, () -> build(builder));
    }
  }

  private static SynonymMap build(SynonymMap.Builder builder) {
    try {
      return builder.build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<CharsRef> phrases(List<String> texts, SearchCost cost) {
    List<CharsRef> phrases = new ArrayList<>();
    for (String text : texts) {
      cost.meter().step();
      String[] words =
          analysis.ofQuery(text, cost).terms().stream()
              .filter(word -> !word.isEmpty() && word.indexOf(SynonymMap.WORD_SEPARATOR) < 0)
              .toArray(String[]::new);
      if (words.length > 0) {
        phrases.add(SynonymMap.Builder.join(words, new CharsRefBuilder()));
      }
    }
    return phrases;
  }

  /** What the synonyms were analyzed with, and the words of a query must be. */
  public Analysis analysis() {
    return analysis;
  }

  /** The words of a query, as a graph with a way for each synonym. */
  public TokenStream widen(TokenStream words) {
    return map.fst == null ? words : new SynonymGraphFilter(words, map, false);
  }
}
