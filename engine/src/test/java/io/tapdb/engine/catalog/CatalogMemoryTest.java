// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.UpdateStatement;
import io.tapdb.engine.write.WriteListener;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class CatalogMemoryTest {
  private static final int LIMIT = 32_000;

  private final MemoryAccount node = MemoryAccount.root("node", Long.MAX_VALUE);
  private final CatalogMemory memory = CatalogMemory.limitedTo(node, LIMIT);
  private final TestEngine engine = new TestEngine();

  private static String validator(int bytes) {
    return "{validator: {a: {$ne: '" + "x".repeat(bytes) + "'}}}";
  }

  private void create(String name, String options) {
    engine.await(
        (WriteListener<Boolean> l) ->
            engine
                .engine()
                .catalogChanges()
                .create(Namespace.parse(name), Json.parse(options), Operation.UNSTOPPABLE, l));
  }

  private static void assertRefused(ThrowingCallable definition) {
    assertThatThrownBy(definition)
        .hasMessageContaining("of its limit of " + LIMIT + " bytes")
        .isInstanceOfSatisfying(
            TapdbException.class,
            refused -> assertThat(refused.code()).isEqualTo(ErrorCode.EXCEEDED_MEMORY_LIMIT));
  }

  @Test
  void noKindOfDefinitionGrowsTheCatalogBeyondItsLimit() {
    engine.restartWith(memory);
    engine.create(validator(LIMIT - 2000));
    String text = "x".repeat(2000);
    assertRefused(() -> create("test.d", validator(2000)));
    assertRefused(
        () -> create("test.v", "{viewOn: 'c', pipeline: [{$match: {a: '" + text + "'}}]}"));
    assertRefused(() -> engine.modify(validator(LIMIT), Operation.UNSTOPPABLE));
    assertRefused(
        () ->
            engine.createIndex(
                "{key: {a: 1}, name: 'a', partialFilterExpression: {a: '" + text + "'}}"));
    assertThat(engine.log).hasSize(1);
    engine.drop();
    assertThat(memory.current().used()).isZero();
    create("test.d", validator(2000));
  }

  @Test
  void aNodeStartsWithMoreAndStillWritesShrinksAndCreatesItsOwn() {
    engine.create(validator(3 * LIMIT));
    engine.restartWith(memory);
    assertThat(memory.current().used()).isGreaterThan(3 * LIMIT);
    assertThat(engine.insert("{a: [1]}").errors()).isEmpty();
    assertThat(engine.insertInto(new Namespace("test", "d"), "{}").errors())
        .extracting(each -> each.error().code())
        .containsExactly(ErrorCode.EXCEEDED_MEMORY_LIMIT);
    create("config.feeds", "{}");
    engine.modify(validator(2 * LIMIT), Operation.UNSTOPPABLE);
    assertThat(memory.current().used()).isLessThan(3 * LIMIT);
  }

  @Test
  void aHundredThousandCollectionsWithAnIndexEachFitTheSmallestDefaultHeap() {
    engine.restartWith(memory);
    create("tenant12345.invoices2026", "{}");
    long collection = memory.current().used();
    engine.create("{}");
    long before = memory.current().used();
    engine.createIndex("{key: {customer: 1}, name: 'customer_1'}");
    long index = memory.current().used() - before;
    // what the serial collector leaves of 512 MiB
    assertThat(100_000 * (collection + index))
        .isLessThan(CatalogMemory.ofHeap(node, 494L << 20).current().limit());
  }

  @Test
  void aSecondaryAppliesWhatItWouldRefuse() {
    engine.create(validator(2 * LIMIT));
    TestEngine follower = new TestEngine();
    follower.restartWith(memory);
    follower.follow();
    follower.applyAll(engine.log);
    assertThat(memory.current().used()).isGreaterThan(2 * LIMIT);
  }

  @Test
  void replacedDefinitionsAreNotKeptForOldReadersBeyondTheirShare() {
    engine.restartWith(memory);
    engine.create("{}");
    for (int i = 0; i < 20; i++) {
      engine.modify(validator(10_000 + i), Operation.UNSTOPPABLE);
    }
    assertThat(memory.earlier().used()).as("only the last").isBetween(10_000L, 12_000L);
  }

  @Test
  void rolesTakeAnEighthOfTheLimit() {
    engine.restartWith(memory);
    Namespace roles = new Namespace("admin", "system.roles");
    String role = "{a: '" + "x".repeat(LIMIT / 20) + "'}";
    assertThat(engine.insertInto(roles, role).errors()).isEmpty();

    assertThat(engine.insertInto(roles, role, role).errors())
        .singleElement()
        .satisfies(
            second -> assertThat(second.error()).hasMessageContaining("may take 4000 bytes"));
    assertThat(engine.insertInto(new Namespace("admin", "c"), role, role, role).errors()).isEmpty();
  }

  @Test
  void smallUpdatesOfARoleEndAtTwiceItsLimit() {
    engine.restartWith(memory);
    Namespace roles = new Namespace("admin", "system.roles");
    assertThat(engine.insertInto(roles, "{_id: 1}").errors()).isEmpty();
    UpdateStatement growth =
        new UpdateStatement(
            FindRequest.of(roles, Doc.EMPTY, TestEngine.query("{}").options()),
            Value.of(Json.parse("{$push: {a: '" + "x".repeat(3000) + "'}}")),
            List.of(),
            false,
            false);
    engine.update(growth);
    engine.update(growth);

    assertThatThrownBy(() -> engine.update(growth)).hasMessageContaining("is full");
  }
}
