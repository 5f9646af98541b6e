// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.Filters;
import io.tapdb.document.bson.DocWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One node that runs JavaScript on each document of a collection. */
final class ScriptRows {
  private static final int WORDS = 20;
  private static final int VOCABULARY = 1000;

  private static final Query WHERE =
      (posts, random) -> posts.find(Filters.where("this.tags.length > 2 && this.votes < 100"));

  private static final String EMIT_WORDS =
      """
      function () {
        var words = this.text.split(' ');
        for (var i = 0; i < words.length; i++) emit(words[i], 1);
      }
      """;

  @SuppressWarnings("deprecation") // by the driver, not by the server
  private static final Query WORD_COUNT =
      (posts, random) ->
          posts.mapReduce(EMIT_WORDS, "function (word, counts) { return Array.sum(counts); }");

  private ScriptRows() {}

  static Group group(Settings settings) {
    Group group = new Group("scripts", 1, settings).withJavaScript();
    Table posts = Table.of("posts", settings.scaled(5000), ScriptRows::post);
    group.scan("$where on 5,000 posts", posts, WHERE);
    group.scan("mapReduce, count their words", posts, WORD_COUNT);
    return group;
  }

  private static void post(DocWriter writer, int id, RandomGenerator random) {
    Supplier<String> word = () -> "word" + random.nextInt(VOCABULARY);
    writer
        .put("author", "user" + random.nextInt(VOCABULARY))
        .putDate("date", TimeUnit.HOURS.toMillis(id))
        .put("votes", random.nextInt(200))
        .putTexts("tags", Stream.generate(word).limit(random.nextInt(5)).toList())
        .put("text", Stream.generate(word).limit(WORDS).collect(Collectors.joining(" ")));
  }
}
