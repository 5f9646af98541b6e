// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.engine.searchindex.SearchEvents;
import io.tapdb.engine.searchindex.VersionStatus;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Goal: no upgrade takes an index away. Method: the commit is given the version of another release.
 */
@Tag("full")
class OlderFilesTest {
  private static final int MANY = 5 * SearchedEngine.OVERLAY_RECORDS;

  private final SearchedEngine engine = new SearchedEngine();

  private int ids;

  private void insert() {
    engine.test.insert(
        Stream.generate(() -> Json.parse("{_id: " + ids++ + ", t: 'tea'}")).limit(MANY).toList());
  }

  /** Builds an index, and restarts with a part of its version replaced. */
  private void upgradeFrom(String part, String other) throws IOException {
    insert();
    engine.create("default", SearchedEngine.TEXT);
    engine.settle();
    Directory files = engine.directories.open(engine.directories.names().iterator().next());
    SegmentInfos commit = SegmentInfos.readLatestCommit(files);
    Map<String, String> data = new HashMap<>(commit.getUserData());
    data.put("version", data.get("version").replaceFirst(part, other));
    commit.setUserData(data, true);
    commit.commit(files);
    engine.test.restart();
    engine.events.clear();
  }

  @Test
  void anotherMinorVersionOfLuceneCostsNoBuild() throws IOException {
    upgradeFrom("\\.\\d+", ".0");
    engine.settle();

    assertThat(engine.found("tea")).hasSize(MANY);
    assertThat(engine.events).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"\\d+$, 0", "-\\d+-, -70-", "^\\d+, 9"})
  void outdatedFilesServeUntilTheirReplacementIsBuilt(String part, String other)
      throws IOException {
    upgradeFrom(part, other);
    insert();
    engine.test.flushAll();
    var unused = engine.work(SearchedEngine.REFRESH_MILLIS);
    // this commits the new documents to the old files, which stay outdated
    engine.test.restart();
    engine.directories.full(true);
    engine.settle();

    assertThat(engine.status("default"))
        .extracting(VersionStatus::status)
        .containsExactly("FAILED", "READY");
    assertThat(engine.test.engine().search().gaps()).isEmpty();
    assertThat(engine.found("tea")).hasSize(2 * MANY);

    engine.test.restart();
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    engine.directories.full(false);
    engine.settle();
    engine.test.restart();
    engine.settle();

    assertThat(engine.directories.names()).singleElement().asString().endsWith("_0-1");
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    assertThat(engine.events)
        .containsOnlyOnce(SearchEvents.Kind.BUILT)
        .doesNotContain(SearchEvents.Kind.REBUILDING);

    engine.update("default", "{mappings: {dynamic: true}}");
    engine.test.restart();
    assertThat(engine.found("tea")).hasSize(2 * MANY);
    engine.settle();
    assertThat(engine.directories.names()).singleElement().asString().endsWith("_1");
  }

  @Test
  void filesOfALaterRevisionAreBuiltAgain() throws IOException {
    upgradeFrom("\\d+$", "999");
    engine.settle();

    assertThat(engine.count("rebuilds")).isOne();
    assertThat(engine.found("tea")).hasSize(MANY);
  }
}
