// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.search.cost.SearchCost;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.automaton.Automata;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.CompiledAutomaton;
import org.apache.lucene.util.automaton.RegExp;

/**
 * Makes the queries of one search for wildcards, regular expressions and fuzzy words. Each has its
 * automaton built once, for all fields, segments and highlights.
 */
public final class TermAutomata implements AutoCloseable {
  private static final int MAX_CHARS = 10_000;
  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N} ]*+");

  private record Wildcard(String pattern, Object analysis) {
    @Override
    public String toString() {
      return pattern;
    }
  }

  private final SearchCost cost;
  private final QueryMemory.Part patternMemory;
  private final QueryMemory.Part fuzzyMemory;

  /** By their {@link Wildcard}, or the text of their regular expression. */
  private final Map<Object, CompiledAutomaton> patterns = new HashMap<>();

  private final Map<FuzzyWord.Key, CompiledAutomaton> fuzzyWords = new HashMap<>();
  private long fuzzyBytes;

  public TermAutomata(SearchCost cost) {
    this.cost = cost;
    patternMemory = cost.part("the patterns of a search");
    fuzzyMemory = cost.part("the fuzzy words of a search");
  }

  /** The wildcard pattern that matches just this text. */
  public static String escaped(String text) {
    return text.replaceAll("[*?\\\\]", "\\\\$0");
  }

  /**
   * The query for a pattern with wildcards.
   *
   * @param normalize changes the text between the wildcards as the field's terms were changed
   * @param analysis tells those functions apart, by {@code equals}
   */
  public Query wildcard(
      String field, String pattern, UnaryOperator<String> normalize, Object analysis) {
    return pattern(
        field,
        pattern,
        new Wildcard(pattern, analysis),
        building -> ofWildcard(pattern, normalize, building));
  }

  private Automaton ofWildcard(
      String pattern, UnaryOperator<String> normalize, QueryMemory.Part building) {
    ByteGraph graph = new ByteGraph(cost.meter(), building);
    int end = ByteGraph.START;
    StringBuilder text = new StringBuilder();
    for (int i = 0; i <= pattern.length(); i++) {
      if (i < pattern.length() && pattern.charAt(i) != '*' && pattern.charAt(i) != '?') {
        boolean escapes = pattern.charAt(i) == '\\' && i + 1 < pattern.length();
        text.append(pattern.charAt(escapes ? ++i : i));
        continue;
      }
      if (!text.isEmpty()) {
        String normal = normalize.apply(text.toString());
        checkLength(normal);
        end = graph.append(end, ByteGraph.inBytes(Automata.makeString(normal)));
        text.setLength(0);
      }
      if (i < pattern.length()) {
        end = pattern.charAt(i) == '*' ? graph.appendAnyText(end) : graph.appendAnyLetter(end);
      }
    }
    return Subsets.of(graph, cost.meter(), building, end);
  }

  public Query regex(String field, String pattern) {
    cost.meter().count(pattern.length());
    if (PLAIN.matcher(pattern).matches()) {
      return new ConstantScoreQuery(new TermQuery(new Term(field, pattern)));
    }
    try {
      return pattern(
          field,
          pattern,
          pattern,
          building -> RegexGraph.of(cost.meter(), building, new RegExp(pattern)));
    } catch (StackOverflowError tooDeep) {
      throw SearchError.of("the regular expression is nested too deeply");
    }
  }

  private Query pattern(
      String field, String pattern, Object key, Function<QueryMemory.Part, Automaton> builder) {
    checkLength(pattern);
    CompiledAutomaton automaton = patterns.get(key);
    if (automaton == null) {
      automaton = compile(builder);
      patternMemory.add(automaton.ramBytesUsed());
      patterns.put(key, automaton);
    }
    return new PatternQuery(field, key, automaton);
  }

  private static void checkLength(String pattern) {
    if (pattern.length() > MAX_CHARS) {
      throw SearchError.of("a pattern has at most " + MAX_CHARS + " characters");
    }
  }

  /**
   * The query for the terms near one.
   *
   * @param taken is told the terms that it finds, when it is rewritten
   */
  public Query fuzzy(Term term, Operator.Fuzzy fuzzy, Consumer<Term> taken) {
    FuzzyWord word = new FuzzyWord(term.text(), fuzzy);
    return new NearTerms(term.field(), word, () -> candidates(word), taken);
  }

  /** The automata of other words make way if memory is short. */
  private CompiledAutomaton candidates(FuzzyWord word) {
    CompiledAutomaton automaton = fuzzyWords.get(word.key());
    if (automaton == null) {
      automaton = compile(building -> ofFuzzy(word, building));
      if (!fuzzyMemory.tryResize(fuzzyBytes + automaton.ramBytesUsed())) {
        forgetFuzzyWords();
      }
      fuzzyBytes += automaton.ramBytesUsed();
      fuzzyMemory.resize(fuzzyBytes);
      fuzzyWords.put(word.key(), automaton);
    }
    return automaton;
  }

  private Automaton ofFuzzy(FuzzyWord word, QueryMemory.Part building) {
    ByteGraph graph = new ByteGraph(cost.meter(), building);
    int end = graph.append(ByteGraph.START, ByteGraph.inBytes(word.head()));
    return Subsets.of(
        graph, cost.meter(), building, word.isLong() ? graph.appendAnyText(end) : end);
  }

  /** Drops their automata, which nothing needs once the query is rewritten. */
  public void forgetFuzzyWords() {
    fuzzyWords.clear();
    fuzzyBytes = 0;
    fuzzyMemory.close();
  }

  private CompiledAutomaton compile(Function<QueryMemory.Part, Automaton> builder) {
    try (QueryMemory.Part building = cost.part("the automaton of a pattern or a fuzzy word")) {
      Automaton automaton = builder.apply(building);
      long cells = (long) automaton.getNumStates() * automaton.getStartPoints().length;
      building.resize(automaton.ramBytesUsed() + cells * Integer.BYTES);
      return cost.meter().call(cells, () -> new MeteredAutomaton(automaton, cost));
    }
  }

  @Override
  public void close() {
    forgetFuzzyWords();
    patternMemory.close();
  }
}
