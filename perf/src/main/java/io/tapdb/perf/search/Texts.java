// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.search;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Texts to index, and others to search for. */
record Texts(List<String> indexed, List<String> queries) {
  private static final int VOCABULARY = 50_000;
  private static final int WORDS = 12;

  static Texts in(Path file, int indexed, int queries) throws IOException {
    List<String> all = Files.readAllLines(file);
    if (all.size() < indexed + queries) {
      throw new IOException(
          file + " has " + all.size() + " lines, fewer than --documents and --queries need");
    }
    return new Texts(all.subList(0, indexed), all.subList(indexed, indexed + queries));
  }

  /** Texts of words whose frequencies follow Zipf's law. */
  static Texts generated(int indexed, int queries) {
    SplittableRandom random = new SplittableRandom(1);
    Supplier<String> text =
        () ->
            random
                .doubles(WORDS)
                .mapToObj(share -> "word" + (int) Math.pow(VOCABULARY, share))
                .collect(Collectors.joining(" "));
    return new Texts(
        Stream.generate(text).limit(indexed).toList(),
        Stream.generate(text).limit(queries).toList());
  }

  /** The words of each query, without punctuation. */
  List<String> sentences() {
    return queries.stream().map(query -> words(query).collect(Collectors.joining(" "))).toList();
  }

  /** The first three words of each query that have more than three letters. */
  List<String> keywords() {
    return queries.stream()
        .map(
            query ->
                words(query)
                    .filter(word -> word.length() > 3)
                    .limit(3)
                    .collect(Collectors.joining(" ")))
        .filter(words -> !words.isEmpty())
        .toList();
  }

  private static Stream<String> words(String text) {
    return Pattern.compile("[\\p{L}\\p{N}]+").matcher(text).results().map(MatchResult::group);
  }
}
