// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.FindAndModifyRequest;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.MemoryApplier;
import io.tapdb.engine.write.MemoryPart;
import io.tapdb.engine.write.Transaction;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Collections with {@code storage: "memory"} on a primary and on a follower that restarts. */
class MemoryCollectionsTest {
  private static final String MEMORY = "{storage: 'memory'}";

  private final TestEngine primary = new TestEngine();
  private final TestEngine follower = new TestEngine();

  private static MemoryApplier.Need need(TestEngine engine) {
    AtomicReference<MemoryApplier.Need> found = new AtomicReference<>();
    engine.engine().memory().nextNeed(found::set);
    return found.get();
  }

  private static boolean refill(TestEngine engine, MemoryApplier.Need need, MemoryPart part) {
    AtomicBoolean taken = new AtomicBoolean();
    engine.engine().memory().refill(need, part, taken::set);
    return taken.get();
  }

  private static void catchUp(TestEngine primary, TestEngine follower) {
    while (follower.log.size() < primary.log.size()) {
      follower.applyAll(List.copyOf(primary.log.subList(follower.log.size(), primary.log.size())));
      follower.flush(OpTime.NULL);
    }
  }

  private static void giveUp(TestEngine engine) {
    UUID collection = need(engine).collection();
    engine.await((WriteListener<Boolean> l) -> engine.engine().memory().giveUp(collection, l));
  }

  private static void assertRefused(ThrowingCallable request) {
    assertThatThrownBy(request)
        .hasMessageContaining("is in memory, and this member has not got its documents back yet");
  }

  @Test
  void documentsAndKeysNeverReachTheStoreOnDisk() {
    primary.create(MEMORY);
    primary.createIndex("{key: {a: -1}}");
    primary.insert("{_id: 'secret1', a: 'secret2'}", "{_id: 2, a: 'b'}", "{_id: 3, a: 'c'}");
    primary.flushAll();
    primary.delete("{_id: 2}", false);
    primary.flushAll();

    assertThat(primary.find("{a: {$gte: 'a'}}")).hasSize(2);
    assertThat(primary.problems()).isEmpty();
    try (StableSnapshot disk = primary.base.snapshot()) {
      assertThat(disk.tables()).allMatch(table -> table < Tables.id(Tables.FIRST_FREE, 0));
    }
  }

  @Test
  void rollbackKeepsThemAndARestartLosesThemButNotTheirRecordIds() {
    primary.create(MEMORY);
    primary.insert("{_id: 1}");
    primary.flushAll();
    primary.insert("{_id: 2}", "{_id: 3}");
    primary.crash(primary.log.size() - 1);
    assertThat(primary.find("{}")).hasSize(2);
    assertThat(need(primary)).isNull();

    primary.restart();
    assertRefused(() -> primary.find("{}"));
    assertRefused(() -> primary.find("{_id: 1}"));
    assertRefused(() -> primary.aggregate("[{$count: 'n'}]", Value.MISSING));
    assertRefused(() -> primary.insert("{_id: 1}"));
    assertRefused(() -> primary.update("{}", "{$set: {a: 1}}", true, false));
    assertRefused(() -> primary.createIndex("{key: {a: 1}, unique: true}"));
    assertThat(primary.engine().isUnused()).as("no snapshot stays open").isTrue();
    giveUp(primary);
    primary.insert("{_id: 1}");

    assertThat(new Doc(primary.log.getLast().entry()).get("rid").int64()).isEqualTo(3);
    assertThat(primary.find("{}")).hasSize(1);
    assertThat(primary.problems()).isEmpty();
  }

  @Test
  void givingUpEmptiesMembersThatStillHaveThem() {
    follower.follow();
    primary.create(MEMORY);
    primary.createIndex("{key: {a: 1}, unique: true}");
    primary.insert("{_id: 1, a: 1}", "{_id: 2, a: 2}");
    catchUp(primary, follower);
    follower.flushAll();
    primary.restart();
    giveUp(primary);
    primary.insert("{_id: 2, a: 1}");
    catchUp(primary, follower);

    assertThat(follower.find("{}")).isEqualTo(primary.find("{}")).hasSize(1);
    assertThat(follower.problems()).isEmpty();
  }

  @Test
  void aRefillWaitsForTheEndOfABuildThatItsDocumentsFail() {
    follower.follow();
    primary.create(MEMORY);
    primary.insert("{_id: 1, a: [1, 2], b: [1, 2]}");
    catchUp(primary, follower);
    follower.restart();
    MemoryApplier.Need need = need(follower);
    MemoryPart part = primary.engine().memory().read(need.collection(), 0);
    assertThatThrownBy(() -> primary.createIndex("{key: {a: 1, b: 1}}"))
        .hasMessageContaining("parallel arrays");

    follower.applyAll(List.of(primary.log.get(follower.log.size())));
    assertThat(refill(follower, need, part)).isFalse();

    catchUp(primary, follower);
    assertThat(
            refill(follower, need(follower), primary.engine().memory().read(need.collection(), 0)))
        .isTrue();
    assertThat(follower.find("{}")).hasSize(1);
  }

  @Test
  void documentsKeepTheirAgesThroughARefill() {
    follower.follow();
    primary.create("{storage: 'memory', expireAfterSeconds: 50}");
    primary.insert("{_id: 1}");
    primary.advanceClock(100_000);
    primary.insert("{_id: 2}");
    primary.update("{}", "{$set: {a: 1}}", true, false);
    catchUp(primary, follower);
    follower.restart();
    MemoryApplier.Need need = need(follower);
    assertThat(refill(follower, need, primary.engine().memory().read(need.collection(), 0)))
        .isTrue();

    long now = follower.engine().published().seconds() * 1000;
    assertThat(
            follower.engine().expiry().countExpiredIn(TestEngine.COLL, now, Operation.UNSTOPPABLE))
        .isEqualTo(1);
  }

  @Test
  void findAndModifyThatWasPassedOverIsNotRepeatedByARetry() {
    Value change = Value.of(Json.parse("{$inc: {n: 1}}"));
    FindAndModifyRequest increment =
        new FindAndModifyRequest(
            new UpdateStatement(TestEngine.query("{}"), change, List.of(), false, false),
            Doc.EMPTY,
            true);
    primary.create(MEMORY);
    primary.insert("{_id: 1}");
    primary.retryable(new RetryableWrite(SessionId.of(new UUID(1, 1)), 1, 0));
    primary.findAndModify(increment);
    follower.follow();
    catchUp(primary, follower);
    primary.restart();
    MemoryApplier.Need need = need(primary);
    assertThat(refill(primary, need, follower.engine().memory().read(need.collection(), 0)))
        .isTrue();

    assertThatThrownBy(() -> primary.findAndModify(increment))
        .hasMessageContainingAll("was executed before", "is in memory")
        .isInstanceOfSatisfying(
            TapdbException.class,
            refused ->
                assertThat(refused.code()).isEqualTo(ErrorCode.INCOMPLETE_TRANSACTION_HISTORY));
    assertThat(primary.find("{n: 1}")).hasSize(1);
  }

  @Test
  void fullMemoryRefusesGrowthUntilDocumentsAreRemoved() {
    primary.create(MEMORY);
    String large = "{text: '" + "x".repeat(400_000) + "'}";
    primary.insert(large, large);
    primary.flushAll();

    assertThat(primary.insert(large).errors()).singleElement().asString().contains("are full");
    primary.delete("{}", false);
    primary.flushAll();
    assertThat(primary.insert(large).errors()).isEmpty();
  }

  @Test
  void indexKeysCountTowardsTheLimit() {
    primary.create(MEMORY);
    primary.createIndex("{key: {a: 1}}");
    String manyKeys = "{a: " + IntStream.range(0, 3000).boxed().toList() + "}";
    primary.insert(manyKeys, manyKeys, manyKeys);
    primary.flushAll();

    assertThat(primary.insert(manyKeys).errors()).singleElement().asString().contains("are full");
    assertThatThrownBy(() -> primary.createIndex("{key: {a: -1}}"))
        .hasMessageContaining("are full");
    primary.delete("{}", true);
    assertThat(primary.insert(manyKeys).errors()).isEmpty();
  }

  @Test
  void canBeCreatedAndWrittenInATransaction() {
    Transaction open = primary.begin(SessionId.of(new UUID(1, 1)), 1);
    primary.await(
        (WriteListener<Boolean> l) ->
            primary
                .engine()
                .catalogChanges()
                .create(TestEngine.COLL, Json.parse(MEMORY), open, Operation.UNSTOPPABLE, l));
    primary.in(open).insert("{_id: 1}");
    primary.in(null).commit(open);
    assertThat(primary.find("{}")).hasSize(1);

    primary.restart();
    assertRefused(() -> primary.find("{}"));
    primary.drop();
    assertThat(need(primary)).isNull();
  }

  private static void write(TestEngine engine, RandomGenerator random) {
    for (int i = random.nextInt(4); i > 0; i--) {
      String id = "{_id: " + random.nextInt(20) + "}";
      engine.retryable(new RetryableWrite(SessionId.of(new UUID(1, 1)), engine.log.size(), 0));
      switch (random.nextInt(4)) {
        case 0, 1 -> engine.insert(id);
        case 2 -> engine.update(id, "{$push: {a: " + random.nextInt(5) + "}}", false, false);
        default -> engine.deleteOne(id);
      }
      engine.flush(engine.engine().published());
    }
  }

  /** The first few documents of a part. */
  private static MemoryPart cut(MemoryPart part, int max) {
    if (part.documents().size() <= max) {
      return part;
    }
    long upTo = List.copyOf(part.documents().keySet()).get(max - 1);
    return new MemoryPart(part.at(), upTo, part.documents().headMap(upTo, true));
  }

  @Test
  void followerGetsThemBackPartByPartWhileWritesGoOn() {
    Seeds.forEach(
        40,
        random -> {
          TestEngine writer = new TestEngine();
          TestEngine member = new TestEngine();
          member.follow();
          writer.create(MEMORY);
          writer.createIndex("{key: {a: 1}}");
          for (int restarts = 0; restarts < 3; restarts++) {
            IntStream.range(0, 8).forEach(any -> write(writer, random));
            catchUp(writer, member);
            member.restart();
            refillUnderLoad(writer, member, random);
            assertThat(member.find("{}")).isEqualTo(writer.find("{}"));
            assertThat(member.problems()).isEmpty();
          }
        });
  }

  private static void refillUnderLoad(
      TestEngine writer, TestEngine member, RandomGenerator random) {
    for (MemoryApplier.Need need = need(member); need != null; need = need(member)) {
      assertRefused(() -> member.find("{}"));
      write(writer, random);
      MemoryPart part = cut(writer.engine().memory().read(need.collection(), need.after()), 3);
      write(writer, random);
      catchUp(writer, member);
      assertThat(refill(member, need, part)).isTrue();
      assertThat(refill(member, need, part)).isFalse();
      if (random.nextBoolean()) {
        member.flushAll();
      }
      if (random.nextInt(4) == 0) {
        member.crash(member.log.size());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{storage: 'tape'}",
        "{storage: 1}",
        "{storage: 'memory', changeStreamPreAndPostImages: {enabled: true}}"
      })
  void mistakesAreRefused(String options) {
    assertThatThrownBy(() -> primary.create(options))
        .isInstanceOfSatisfying(
            TapdbException.class,
            refused -> assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_OPTIONS));
  }
}
