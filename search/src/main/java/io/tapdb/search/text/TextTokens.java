// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.SampleText;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.search.text.analysis.Analysis;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.text.analysis.AutocompleteGrams;
import io.tapdb.search.text.field.Keys;
import io.tapdb.search.text.query.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;

/** Shows the tokens that a field makes of a text: in a document, and in a query. */
public final class TextTokens {
  /** A list of tokens ends when it has this size in BSON. */
  private static final int MAX_LIST_BYTES = 1 << 20;

  private final Analyzers analyzers;
  private final String text;
  private final Operation operation;
  private final DocWriter reply = new DocWriter();
  private boolean truncated;

  private TextTokens(Analyzers analyzers, String text, Operation operation) {
    this.analyzers = analyzers;
    this.text = text;
    this.operation = operation;
  }

  /**
   * Analyzes a text.
   *
   * @throws TapdbException if the definition has no such field
   */
  public static Doc of(TextDefinition definition, SampleText sample, Operation operation) {
    // a path inside embedded documents is theirs, even if a dynamic parent has it too
    List<Level> innermostFirst =
        definition.levels().values().stream()
            .sorted(Comparator.comparingInt(level -> -level.path().length()))
            .toList();
    List<String> types = sample.type() == null ? SampleText.TYPES : List.of(sample.type());
    for (Level level : innermostFirst) {
      for (String type : types) {
        Indexed field = field(level, type, sample);
        if (field != null) {
          try (Analyzers analyzers = new Analyzers(definition.analyzers())) {
            return new TextTokens(analyzers, sample.text(), operation).describe(type, field);
          }
        }
      }
    }
    throw Fields.notIndexedAs(
        sample.path(),
        sample.multi() == null
            ? String.join(" or ", types)
            : "string with the multi '" + sample.multi() + "'");
  }

  /** Null if the path lacks that type. */
  private static Indexed field(Level level, String type, SampleText sample) {
    Indexed field =
        switch (type) {
          case "string" -> level.typeAt(sample.path(), Indexed.Text.class);
          case "autocomplete" -> level.typeAt(sample.path(), Indexed.Autocomplete.class);
          default -> level.typeAt(sample.path(), Indexed.Token.class);
        };
    if (sample.multi() == null) {
      return field;
    }
    return field instanceof Indexed.Text string ? string.multi().get(sample.multi()) : null;
  }

  private Doc describe(String type, Indexed field) {
    reply.put("type", type);
    if (field instanceof Indexed.Text string) {
      describe(string);
    } else if (field instanceof Indexed.Autocomplete grams) {
      reply
          .put("analyzer", grams.analyzer())
          .put("tokens", tokens(analyzers.grams(grams), UnaryOperator.identity()))
          .put("searchAnalyzer", grams.analyzer())
          .put(
              "searchTokens",
              tokens(analyzers.words(grams), word -> AutocompleteGrams.longest(word, grams)));
    } else {
      String token = Keys.string(Keys.ofToken(text, (Indexed.Token) field)).string();
      List<Doc> only = List.of(token(token, 0, 0, text.length()));
      reply.putDocs("tokens", only).putDocs("searchTokens", only);
    }
    return reply.put("truncated", truncated ? Value.TRUE : Value.MISSING).build();
  }

  private void describe(Indexed.Text string) {
    reply.put("analyzer", string.analyzer());
    if (text.length() > string.ignoreAbove()) {
      reply.put("ignoreAbove", string.ignoreAbove()).putDocs("tokens", List.of());
    } else {
      reply.put("tokens", tokens(analyzers.named(string.analyzer()), UnaryOperator.identity()));
    }
    reply
        .put("searchAnalyzer", string.searchAnalyzer())
        .put(
            "searchTokens",
            tokens(analyzers.named(string.searchAnalyzer()), UnaryOperator.identity()));
  }

  private Value tokens(Analysis analysis, UnaryOperator<String> spelling) {
    Value tokens = analysis.run(text, operation, () -> read(analysis.analyzer(), spelling));
    operation.memory().grow(2L * tokens.length(), "the tokens of a text");
    return tokens;
  }

  private Value read(Analyzer analyzer, UnaryOperator<String> spelling) {
    DocWriter tokens = DocWriter.array();
    try (TokenStream stream = analyzer.tokenStream("", text)) {
      CharTermAttribute term = stream.addAttribute(CharTermAttribute.class);
      PositionIncrementAttribute step = stream.addAttribute(PositionIncrementAttribute.class);
      OffsetAttribute offset = stream.addAttribute(OffsetAttribute.class);
      stream.reset();
      int position = -1;
      while (stream.incrementToken()) {
        if (tokens.size() >= MAX_LIST_BYTES) {
          truncated = true;
          break;
        }
        position += step.getPositionIncrement();
        tokens.add(
            token(
                spelling.apply(term.toString()),
                position,
                offset.startOffset(),
                offset.endOffset()));
      }
      stream.end();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return tokens.buildArray();
  }

  private static Doc token(String token, int position, int start, int end) {
    return new DocWriter()
        .put("token", token)
        .put("position", position)
        .put("start", start)
        .put("end", end)
        .build();
  }
}
