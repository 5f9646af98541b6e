// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static io.tapdb.replica.changestream.WatchedNode.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Numbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Streams that meet a transaction which is too large to be kept for them. */
class LargeTransactionsTest {
  private static final int DOCUMENTS = 500;

  private final WatchedNode member = WatchedNode.large();

  @AfterEach
  void stop() {
    member.close();
  }

  /** It is larger than what the tail keeps, so the next entry leaves it on disk only. */
  private void commitLargeTransaction() {
    String text = "x".repeat(10_000);
    member.insertTogether(
        IntStream.rangeClosed(1, DOCUMENTS)
            .mapToObj(id -> "{_id: " + id + ", text: '" + text + "'}")
            .collect(Collectors.joining(", ")));
    member.insert("c", "{_id: " + (DOCUMENTS + 1) + "}");
  }

  @Test
  void aStreamKeepsNothingOfItBetweenBatchesAndMissesNoEvent() {
    WatchedNode.Client stream = member.watch("");
    commitLargeTransaction();
    List<String> seen = new ArrayList<>();
    for (int batch = 0; seen.size() <= DOCUMENTS; batch++) {
      seen.addAll(ids(stream.next(100)));
      String held = "memory.accounts.clients.cursors.usedBytes";
      assertThat(Numbers.toLong(TestNode.at(member.node.ok("admin", "{serverStatus: 1}"), held)))
          .isLessThan(StableEntry.LARGE_BYTES);
      if (batch % 2 == 0) {
        // takes the entry, which the stream refers to weakly
        System.gc();
      }
    }
    assertThat(seen)
        .isEqualTo(IntStream.rangeClosed(1, DOCUMENTS + 1).mapToObj(String::valueOf).toList());
  }

  @Test
  void onlyStreamsOfItsCollectionsGetItsContent() throws IOException {
    long before = member.node.node().durable().timestamp();
    commitLargeTransaction();
    assertThat(largeEntries(before, new StreamScope("test", "other"))).isZero();
    assertThat(largeEntries(before, new StreamScope("other", null))).isZero();
    assertThat(largeEntries(before, new StreamScope("test", "after"))).isOne();
    assertThat(largeEntries(before, StreamScope.ALL)).isOne();
  }

  private int largeEntries(long after, StreamScope scope) throws IOException {
    int count = 0;
    try (OplogTail.Reader reader = member.node.tail().open(after, scope)) {
      for (StableEntry next = reader.next(); next != null; next = reader.next()) {
        count += next.isLarge() ? 1 : 0;
      }
      assertThat(reader.at()).isEqualTo(member.node.node().durable().timestamp());
    }
    return count;
  }
}
