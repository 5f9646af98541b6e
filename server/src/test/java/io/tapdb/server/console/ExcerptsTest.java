// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExcerptsTest {
  @Test
  void listsAreCutByRowsAndByBytesAndSaySo() {
    Doc reply =
        new DocWriter()
            .putTexts("many", Collections.nCopies(Excerpts.MAX_ROWS + 7, "a"))
            .putTexts("large", Collections.nCopies(5, "a".repeat(400_000)))
            .putTexts("few", List.of("a"))
            .build();
    assertThat(PlainJson.of(Excerpts.bounded(reply)))
        .endsWith("\"few\":[\"a\"],\"omitted\":{\"many\":7,\"large\":3}}");
  }

  @Test
  void failingLinksComeFirstAndUnlinkedCollectionsAreLeftOut() {
    Doc shown =
        Excerpts.linked(
            Json.parse(
                """
        {collections: [{ns: 'a.a'}, {ns: 'a.b'}, {ns: 'a.alone'}], readers: [],
         links: [{origin: 'a.a', target: 'a.b', error: ''}, {origin: 'a.a', target: 'a.c', error: 'e'}]}
        """));
    assertThat(shown.get("collections").doc().size()).isEqualTo(2);
    assertThat(shown.get("links").toString()).containsSubsequence("a.c", "a.b");
  }

  @Test
  void everyValueBecomesPlainJson() {
    Doc values =
        new DocWriter()
            .putDate("d", 5)
            .put("l", 6L)
            .put("n", Double.NaN)
            .putTimestamp("t", 7L << 32 | 8)
            .build();
    assertThat(PlainJson.of(values))
        .isEqualTo("{\"d\":5,\"l\":6,\"n\":null,\"t\":{\"t\":7,\"i\":8}}");
    Doc texts = new DocWriter().put("\"\\", "<b>\n\0é\"").build();
    assertThat(Json.parse(PlainJson.of(texts)).sameBytes(texts)).isTrue();
  }
}
