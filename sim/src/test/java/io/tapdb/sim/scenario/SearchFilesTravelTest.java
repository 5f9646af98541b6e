// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.client.BackupCheck;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.searchindex.SearchFileName;
import io.tapdb.engine.store.FooterCheck;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.Damage;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Goal: a copy of the data brings their search indexes along, and nothing about those can fail it.
 */
@Tag("full")
class SearchFilesTravelTest {
  private static final String BUILT = "Built a search index";
  private static final String NOT_COPIED =
      "The files of a search index were not copied; it is built instead";

  private final TestSet set = TestSet.of(1).initiate();
  private final TestMember source = set.primary();
  private int documents;

  /**
   * The store has neither the second index nor the last documents, so the files are ahead of it.
   */
  @BeforeEach
  void index() {
    insert(40);
    create("a");
    source.ok("admin", "{fsync: 1}");
    create("b");
    insert(40);
    set.advance(15_000);
  }

  @AfterEach
  void close() {
    set.close();
  }

  private void insert(int count) {
    source.ok(
        "{insert: 'c', documents: "
            + Collections.nCopies(count, "{t: 'tea'}")
            + ", writeConcern: {w: 'majority'}}");
    documents += count;
  }

  private void create(String name) {
    source.ok(
        "{createSearchIndexes: 'c', indexes: [{name: '"
            + name
            + "', definition: {mappings: {dynamic: true}}}]}");
  }

  private TestMember join(String options) {
    TestMember added = set.add(Map.of());
    source.begin(
        "admin",
        ("{replSetReconfig: {_id: '" + set.name() + "', version: 9, members: [")
            + ("{_id: 0, host: '" + source.host() + "'},")
            + (" {_id: 1, host: '" + added.host() + "', priority: 0, votes: 0" + options + "}]}}"));
    return added;
  }

  private void assertSearches(TestMember member, int builds) {
    OpTime written = source.applied();
    set.until(
        () ->
            member.state().isReadable()
                && member.node().isReady()
                && !written.isAfter(member.applied()),
        120_000);
    set.advance(6000);
    for (String index : List.of("a", "b")) {
      Doc reply =
          member.ok(
              ("{aggregate: 'c', pipeline: [{$search: {index: '" + index + "',")
                  + " text: {path: 't', query: 'tea'}}}], cursor: {}, $readPreference: {mode: 'nearest'}}");
      assertThat(reply.get("cursor").doc().get("firstBatch").doc().size()).isEqualTo(documents);
    }
    assertThat(member.messages()).filteredOn(BUILT::equals).hasSize(builds);
    assertThat(member.searchDisk().names()).isEqualTo(source.searchDisk().names());
  }

  private void awaitSearchCopy(TestMember member) {
    set.stopWhen(() -> member.searchDisk().names().toString().contains(".import"), 60_000);
  }

  private void rotAnIndex() throws IOException {
    source.searchDisk().rot(source.searchDisk().names().iterator().next());
  }

  @Test
  void aNewMemberAndAHealedOneOnlyCatchUp() {
    TestMember member = join("");
    awaitSearchCopy(member);
    insert(5);
    assertSearches(member, 0);

    insert(5);
    member.node().data().damage().found(Damage.Kind.STORE, "1.sst", Damage.Notice.SCRUB, "bit");
    set.until(() -> member.node().data().damageState().healings().get() == 1, 60_000);
    assertSearches(member, 0);
  }

  @Test
  void aDelayedMemberKeepsTheFilesUntilItsDataReachThem() {
    assertSearches(join(", secondaryDelaySecs: 40"), 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theCopyOutlastsACrashOfEitherSide(boolean ofSource) {
    TestMember member = join("");
    awaitSearchCopy(member);
    (ofSource ? source : member).kill();
    (ofSource ? source : member).restart();

    assertSearches(member, 0);
  }

  @Test
  void filesThatAreAheadOfTheDataOutlastACrash() {
    TestMember member = join("");
    set.stopWhen(() -> member.searchDisk().names().equals(source.searchDisk().names()), 60_000);
    member.kill();
    set.isolate(member, true);
    member.restart();
    set.advance(5000);
    assertThat(member.applied()).isLessThan(source.applied());
    set.isolate(member, false);

    assertSearches(member, 0);
  }

  @Test
  void aDamagedIndexDoesNotTravelAndItsSourceBuildsItAgain() throws IOException {
    rotAnIndex();
    TestMember member = join("");

    assertSearches(member, 1);
    assertThat(member.messages()).containsOnlyOnce(NOT_COPIED);
    assertSearches(source, 3);
    assertThat(source.node().data().damage().all()).isEmpty();
  }

  @Test
  void aScrubFindsADamagedIndex() throws IOException {
    rotAnIndex();
    set.setParameter("scrubIntervalSecs", "60");
    set.advance(70_000);

    assertSearches(source, 3);
  }

  @Test
  void filesThatCannotBeWrittenDoNotHoldUpTheData() {
    TestMember member = join("");
    member.searchDiskIsFull(true);
    set.until(() -> member.state().isReadable(), 60_000);
    member.searchDiskIsFull(false);

    assertSearches(member, 2);
  }

  @Test
  void backupsShareTheFilesAndLeaveADamagedIndexOut() throws IOException {
    BackupTool tool = new BackupTool(set);
    List<StoredFile> all = tool.backup().filesOf(StoredFile.SEARCH);
    tool.failing = request -> request.toString().contains(FooterCheck.SUFFIX);
    assertThat(tool.backup().filesOf(StoredFile.SEARCH)).isEqualTo(all);
    assertThat(SearchFileName.byIndex(all, StoredFile::name)).hasSize(2);

    rotAnIndex();
    BackupTool other = new BackupTool(set);
    BackupManifest backup = other.backup();
    assertThat(SearchFileName.byIndex(backup.files(), StoredFile::name)).hasSize(1);
    assertThat(backup.omitted()).contains("the files of some search indexes");
    assertThat(BackupCheck.run(other.directory).problems()).isEmpty();
    assertSearches(source, 3);
  }
}
