// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.testkit.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lucene finds its codecs and analyzers in the nodes' class loader, and TapDB's driver manages its
 * indexes.
 */
@Tag("full")
class SearchTest {
  private static final Document TEXT =
      Document.parse(
          """
      {analyzer: 'folded', mappings: {dynamic: true},
       analyzers: [{name: 'folded', tokenizer: {type: 'standard'}, tokenFilters: [{type: 'icuFolding'}]}]}""");
  private static final Document VECTORS =
      Document.parse(
          """
      {name: 'near', type: 'vectorSearch',
       definition: {fields: [{type: 'vector', path: 'v', numDimensions: 2, similarity: 'cosine'}]}}""");

  private static void assertFinds(TapCollection<Document> places) {
    Stream.of(
            "{$search: {text: {path: 't', query: 'cafe'}}}",
            "{$vectorSearch: {index: 'near', path: 'v', queryVector: [1, 0], numCandidates: 9, limit: 1}}")
        .forEach(
            stage ->
                assertThat(places.aggregate(List.of(Document.parse(stage))).toList())
                    .map(each -> each.get("_id"))
                    .containsExactly(1));
  }

  @Test
  void indexesAreManagedAndAnswerAfterARestart(@TempDir Path directory) {
    EmbeddedOptions options = EmbeddedOptions.ofMembers(1).withDirectory(directory);
    try (EmbeddedTapDb set = EmbeddedTapDb.start(options);
        TapClient client = TapClient.connect(set.uri())) {
      TapCollection<Document> places = client.database().collection("places");
      places.insertOne(Document.parse("{_id: 1, t: 'Café', v: [1, 0]}"));
      places.insertOne(Document.parse("{_id: 2, t: 'Park', v: [0, 1]}"));
      assertThat(places.createSearchIndex(Document.parse("{mappings: {}}"))).isEqualTo("default");
      assertThat(places.createSearchIndexes(List.of(VECTORS))).containsExactly("near");
      assertThat(places.async().createSearchIndex("spare", TEXT).join()).isEqualTo("spare");
      places.updateSearchIndex("default", TEXT);
      places.dropSearchIndex("spare");
      client.database().collection("none").dropSearchIndex("spare");
      assertThat(places.listSearchIndexes())
          .map(each -> each.get("latestDefinition"))
          .containsExactly(TEXT, VECTORS.get("definition"));
      assertThat(places.async().listSearchIndexes().join()).hasSize(2);
      Eventually.passes(() -> assertFinds(places));
      client.database().runCommand(new Document("compact", "places").append("force", true));
    }
    try (EmbeddedTapDb set = EmbeddedTapDb.start(options);
        TapClient client = TapClient.connect(set.uri())) {
      Eventually.passes(() -> assertFinds(client.database().collection("places")));
    }
  }
}
