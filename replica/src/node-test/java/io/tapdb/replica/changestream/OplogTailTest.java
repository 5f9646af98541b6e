// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.commands.TestNode;
import io.tapdb.oplog.EntriesDroppedException;
import io.tapdb.oplog.OplogSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The tail of a node alone, where everything on disk is stable. */
class OplogTailTest {
  private final TestNode node =
      TestNode.with().oplog(new OplogSettings(256 << 10, 64 << 10, 64 << 10, 0)).start();
  private final OplogTail tail = node.tail();

  @AfterEach
  void stop() {
    node.close();
  }

  private void insert(String collection, int id) {
    node.ok("{insert: '" + collection + "', documents: [{_id: " + id + "}]}");
  }

  private static List<String> ids(OplogTail.Reader reader) throws IOException {
    List<String> ids = new ArrayList<>();
    for (StableEntry next = reader.next(); next != null; next = reader.next()) {
      if (next.entry().get("op").string().equals("i")) {
        ids.add(next.entry().get("o").doc().get("_id").toString());
      }
    }
    return ids;
  }

  private long now() {
    return node.node().durable().timestamp();
  }

  @Test
  void everyReaderGetsEveryEntryOnce() throws IOException {
    insert("c", 1);
    long first = now();
    insert("c", 2);
    try (OplogTail.Reader early = tail.open(first);
        OplogTail.Reader late = tail.open(now())) {
      assertThat(ids(early)).as("from disk").containsExactly("2");
      assertThat(ids(late)).isEmpty();
      insert("c", 3);
      insert("c", 4);
      assertThat(ids(early)).containsExactly("3", "4");
      assertThat(ids(late)).containsExactly("3", "4");
      assertThat(ids(late)).isEmpty();
    }
    try (OplogTail.Reader again = tail.open(first)) {
      assertThat(ids(again)).as("after nobody watched").containsExactly("2", "3", "4");
    }
  }

  @Test
  void aReaderThatDemandsItIsAheadOfALateTail() throws IOException {
    insert("c", 1);
    OplogTail late = new OplogTail(node.context().data(), node.node()::durable, node.threads());
    try (OplogTail.Reader reader = late.open(now())) {
      node.threads().settle();
      insert("c", 2);
      assertThat(ids(reader)).isEmpty();
      reader.demandStable();
      assertThat(ids(reader)).containsExactly("2");

      insert("c", 3);
      late.moved();
      node.threads().settle();
      assertThat(ids(reader)).containsExactly("3");
    }
  }

  @Test
  void onlyThoseAreCalledWhoWaitForTheScopeOfAChange() {
    insert("c", 1);
    List<String> called = new ArrayList<>();
    try (OplogTail.Reader reader = tail.open(now())) {
      ScopeWaiters.Waiter ofOther =
          tail.await(new StreamScope("test", "other"), any -> true, () -> called.add("other"));
      tail.await(new StreamScope("test", "c"), any -> true, () -> called.add("c"));
      tail.await(new StreamScope("test", null), any -> true, () -> called.add("test"));
      tail.await(new StreamScope("more", null), any -> true, () -> called.add("more"));
      tail.await(StreamScope.ALL, any -> true, () -> called.add("all"));
      insert("c", 2);
      assertThat(called).containsExactlyInAnyOrder("c", "test", "all");
      assertThat(tail.forget(ofOther)).as("nothing up to there").isEqualTo(now());
      assertThat(reader.at()).isLessThan(now());
    }
  }

  @Test
  void whatIsNotOnDiskIsNotStable() throws IOException {
    insert("c", 1);
    try (OplogTail.Reader reader = tail.open(now())) {
      node.threads().committing(false);
      var unused = node.begin("test", "{insert: 'c', documents: [{_id: 2}]}");
      node.threads().settle();
      assertThat(ids(reader)).isEmpty();
      node.threads().committing(true);
      node.threads().settle();
      assertThat(ids(reader)).containsExactly("2");
    }
  }

  @Test
  void aReaderWhoseEntriesWereDroppedIsNotLedOverTheGap() throws IOException {
    insert("c", 1);
    long first = now();
    for (int from = 1; from <= 2000; from += 100) {
      node.fill("d", from, from + 99, "text: '" + "x".repeat(200) + "'");
      node.threads().advance(61_000);
    }
    try (OplogTail.Reader reader = tail.open(first)) {
      assertThatThrownBy(reader::next).isInstanceOf(EntriesDroppedException.class);
    }
  }

  @Test
  void thoseWhoWaitAreCalledIfItHasSkippedEntries() throws IOException {
    insert("c", 1);
    try (OplogTail.Reader reader = tail.open(now())) {
      List<String> called = new ArrayList<>();
      ScopeWaiters.Waiter waiter =
          tail.await(StreamScope.ALL, any -> true, () -> called.add("all"));
      node.threads().committing(false);
      var unused = node.begin("test", "{insert: 'c', documents: [{_id: 2}]}");
      node.threads().settle();
      node.reopenData();
      tail.moved();
      node.threads().settle();
      assertThat(called).containsExactly("all");
      reader.skipTo(tail.forget(waiter));
      assertThat(ids(reader)).containsExactly("2");
    }
  }
}
