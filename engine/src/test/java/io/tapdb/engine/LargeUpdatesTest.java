// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Value;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.Transaction;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Small changes of a large document, which the memtables hold as patches. */
class LargeUpdatesTest {
  private static final String TEXT = "x".repeat(100_000);

  private static TestEngine engine() {
    return new TestEngine(StoreSettings.ofHeap(1 << 28), Runnable::run);
  }

  private static long unflushedBytes(TestEngine engine) {
    return engine.engine().maintenance().statistics().get("unflushedBytes");
  }

  @Test
  void theyTakeLittleMemoryAndAreTheSameOnAFollowerAndAfterARestart() {
    TestEngine writer = engine();
    TestEngine follower = engine();
    follower.follow();
    writer.createIndex("{key: {n: 1}, name: 'n'}");
    writer.insert("{_id: 1, n: 0, list: [], text: '" + TEXT + "', last: 0}");
    int loaded = writer.log.size();
    follower.applyAll(List.copyOf(writer.log));
    writer.flushAll();
    follower.flushAll();

    for (int i = 0; i < 50; i++) {
      writer.update("{_id: 1}", "{$inc: {n: 1, last: 1}, $push: {list: 7}}", false, false);
    }
    Transaction twice = writer.begin(SessionId.of(new UUID(1, 1)), 1);
    writer.in(twice).update("{_id: 1}", "{$inc: {n: 1}}", false, false);
    writer.update("{_id: 1}", "{$unset: {list: 1}}", false, false);
    writer.in(null).commit(twice);
    follower.applyAll(List.copyOf(writer.log.subList(loaded, writer.log.size())));

    String expected = "{\"_id\": 1, \"n\": 51, \"last\": 50, \"length\": " + TEXT.length() + "}";
    for (TestEngine each : List.of(writer, follower)) {
      assertThat(unflushedBytes(each)).isLessThan(TEXT.length());
      assertThat(summary(each)).containsExactly(expected);
      each.restart();
      assertThat(summary(each)).containsExactly(expected);
      each.flushAll();
      assertThat(summary(each)).containsExactly(expected);
      assertThat(each.find("{n: 51}")).hasSize(1);
    }
  }

  private static List<String> summary(TestEngine engine) {
    return engine.aggregate(
        "[{$set: {length: {$strLenBytes: '$text'}}}, {$unset: 'text'}]", Value.MISSING);
  }
}
