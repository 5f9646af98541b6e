// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.search.LanguageDictionary;
import io.tapdb.document.search.text.AnalyzerChain;
import io.tapdb.document.search.text.Indexed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.AnalyzerWrapper;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.icu.ICUFoldingFilter;

/** The analyzers of one index, each made when it is first needed. Thread-safe. */
public final class Analyzers implements AutoCloseable {
  /** Between the elements of an array, so that no phrase spans two of them. */
  private static final int POSITION_GAP = 100;

  private record Words(String analyzer, boolean folded) {}

  private final Map<String, AnalyzerChain> custom;
  private final boolean mayGiveUp;
  private final Map<Object, Analysis> made = new HashMap<>();
  private final List<Analyzer> open = new ArrayList<>();

  public Analyzers(Map<String, AnalyzerChain> custom) {
    this.custom = custom;
    mayGiveUp = custom.values().stream().anyMatch(ChainAnalyzer::hasPattern);
  }

  /** Whether one of them fails on some texts, as a {@link BoundedRegex} does. */
  public boolean mayGiveUp() {
    return mayGiveUp;
  }

  /** A built-in or custom analyzer. */
  public Analysis named(String name) {
    return once(
        name,
        () -> {
          Optional<LanguageDictionary> dictionary = LanguageDictionary.of(name);
          Analysis plain =
              dictionary.isPresent() ? DictionaryAnalyzers.of(dictionary.get()) : plain(name);
          open.add(plain.analyzer());
          Analyzer.ReuseStrategy reuse =
              dictionary.isPresent() ? new NoReuse() : Analyzer.GLOBAL_REUSE_STRATEGY;
          return new Analysis(
              new Filtered(plain.analyzer(), IndexableTokens::new, reuse), plain.growth());
        });
  }

  private Analysis plain(String name) {
    AnalyzerChain chain = custom.get(name);
    return chain == null
        ? new Analysis(BuiltInAnalyzers.named(name), 1)
        : new Analysis(new ChainAnalyzer(chain), ChainAnalyzer.growth(chain));
  }

  /** Makes the words of a field of type {@code autocomplete}, of which queries consist. */
  public Analysis words(Indexed.Autocomplete type) {
    return once(
        new Words(type.analyzer(), type.folded()),
        () -> {
          Analysis base = named(type.analyzer());
          UnaryOperator<TokenStream> fold = type.folded() ? ICUFoldingFilter::new : same -> same;
          return new Analysis(new Filtered(base.analyzer(), fold), base.growth());
        });
  }

  /** Makes the grams of those words, which the index holds. */
  public Analysis grams(Indexed.Autocomplete type) {
    return once(
        type,
        () -> {
          Analysis words = words(type);
          return new Analysis(
              new Filtered(words.analyzer(), tokens -> new AutocompleteGrams(tokens, type)),
              words.growth() * AutocompleteGrams.growth(type));
        });
  }

  private synchronized Analysis once(Object key, Supplier<Analysis> maker) {
    Analysis analysis = made.get(key);
    if (analysis == null) {
      analysis = maker.get();
      made.put(key, analysis);
      open.add(analysis.analyzer());
    }
    return analysis;
  }

  @Override
  public synchronized void close() {
    open.forEach(Analyzer::close);
  }

  /** A tokenizer with a dictionary would keep up to a megabyte, for each thread and index. */
  private static final class NoReuse extends Analyzer.ReuseStrategy {
    @Override
    public Analyzer.TokenStreamComponents getReusableComponents(Analyzer analyzer, String field) {
      return null;
    }

    @Override
    public void setReusableComponents(
        Analyzer analyzer, String field, Analyzer.TokenStreamComponents parts) {}
  }

  /** An analyzer with one more filter at its end. */
  private static final class Filtered extends AnalyzerWrapper {
    private final Analyzer base;
    private final UnaryOperator<TokenStream> filter;

    Filtered(Analyzer base, UnaryOperator<TokenStream> filter) {
      this(base, filter, base.getReuseStrategy());
    }

    Filtered(Analyzer base, UnaryOperator<TokenStream> filter, ReuseStrategy reuse) {
      super(reuse);
      this.base = base;
      this.filter = filter;
    }

    @Override
    protected Analyzer getWrappedAnalyzer(String field) {
      return base;
    }

    @Override
    protected TokenStreamComponents wrapComponents(String field, TokenStreamComponents parts) {
      return new TokenStreamComponents(parts.getSource(), filter.apply(parts.getTokenStream()));
    }

    @Override
    public int getPositionIncrementGap(String field) {
      return POSITION_GAP;
    }
  }
}
