// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Goal: the parts of a transaction, which shards show at different times, stay together. */
class ShardedCommitsTest {
  private final List<Long> times = new ArrayList<>();
  private ShardedCommits.Census census = new ShardedCommits.Census(Set.of(), 10);
  private final ShardedCommits commits =
      new ShardedCommits(() -> census, (event, time) -> times.add(time));

  private static Doc event(long time, Integer transaction) {
    return doc("clusterTime", time, "txnNumber", transaction);
  }

  @Test
  void singleWritesDoNotWait() {
    assertThat(commits.pass(List.of(event(1, null), event(2, null)), 3)).isEqualTo(3);
    assertThat(times).containsExactly(1L, 2L);
  }

  @Test
  void overlappingTransactionsGetOneTimeOnceTheStreamHasPassedTheCensus() {
    commits.pass(
        List.of(event(2, 1), event(3, 2), event(4, 1), event(5, null), event(6, 2), event(7, 3)),
        7);
    assertThat(commits.pass(List.of(event(9, 3)), 9)).isZero();
    assertThat(commits.pass(List.of(), 10)).isEqualTo(6);
    assertThat(commits.pass(List.of(), 11)).isEqualTo(11);
    assertThat(times).containsExactly(2L, 2L, 2L, 2L, 2L, 7L, 7L);
  }

  @Test
  void aCommitThatIsInProgressHoldsBackAllAfterItsFirstPart() {
    census = new ShardedCommits.Census(Set.of(ShardedCommits.transactionOf(event(0, 1))), 10);
    commits.pass(List.of(event(1, null), event(3, 1), event(4, null)), 5);
    assertThat(commits.pass(List.of(), 20)).isEqualTo(2);
    assertThat(times).containsExactly(1L);
  }

  @Test
  void whatDoesNotFitIntoMemoryDoesNotWait() {
    commits.pass(List.of(Bsons.with(event(2, 1), "p", "p".repeat(ShardedCommits.MAX_BYTES))), 1);
    assertThat(times).containsExactly(2L);
  }

  @Test
  void aDocumentThatMayHaveChangedItsShardIsReadAgain() {
    List<Change> changes = new ArrayList<>();
    new StreamEvents(new Scope(Selection.ALL), new Server(false, true, 8, 0, 0), changes::add)
        .read(
            Json.parse("{operationType: 'delete', txnNumber: 1, documentKey: {k: 1, _id: 1}}"), 1);
    assertThat(changes).map(Change::kind).containsExactly(Change.Kind.DELETE, Change.Kind.UNKNOWN);
  }
}
