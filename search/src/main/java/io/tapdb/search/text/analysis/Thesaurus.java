// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.SynonymEntry;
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

  private final Analysis analysis;
  private final SynonymMap map;

  /**
   * Reads the documents of a collection of synonyms.
   *
   * @throws TapdbException that names the first document that is none
   */
  public Thesaurus(String collection, List<Doc> documents, Analysis analysis, WorkMeter meter) {
    this.analysis = analysis;
    SynonymMap.Builder builder = new SynonymMap.Builder(true);
    long pairs = 0;
    for (Doc document : documents) {
      SynonymEntry entry = SynonymEntry.parse(collection, document);
      pairs += (long) entry.input().size() * entry.synonyms().size();
      if (pairs > MAX_PAIRS) {
        throw SearchError.of(collection + " has more than " + MAX_PAIRS + " pairs of synonyms");
      }
      List<CharsRef> outputs = phrases(entry.synonyms(), meter);
      for (CharsRef input : phrases(entry.input(), meter)) {
        outputs.forEach(output -> builder.add(input, output, false));
      }
    }
    try {
      map = builder.build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<CharsRef> phrases(List<String> texts, WorkMeter meter) {
    List<CharsRef> phrases = new ArrayList<>();
    for (String text : texts) {
      meter.step();
      String[] words =
          analysis.terms(text).stream()
              .filter(word -> !word.isEmpty() && word.indexOf(SynonymMap.WORD_SEPARATOR) < 0)
              .toArray(String[]::new);
      if (words.length > 0) {
        phrases.add(SynonymMap.Builder.join(words, new CharsRefBuilder()));
      }
    }
    return phrases;
  }

  /** The tokens of a query, as a graph with a way for each synonym. */
  public TokenStream ofQuery(String text) {
    TokenStream words = analysis.ofQuery(text);
    return map.fst == null ? words : new SynonymGraphFilter(words, map, false);
  }
}
