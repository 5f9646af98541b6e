// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.WriteListener;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class DropManyTest {
  private static final StoreSettings STORE = new StoreSettings(1 << 24, 1 << 25, 1 << 26, 0, 0);
  private static final int MANY = DropMany.CHUNK + 10;

  private final Queue<Runnable> background = new ArrayDeque<>();
  private final TestEngine engine = new TestEngine(STORE, background);

  private void create(String prefix, int count, String options) {
    Doc parsed = Json.parse(options);
    for (int i = 0; i < count; i++) {
      Namespace name = new Namespace("big", prefix + i);
      engine.await(
          (WriteListener<Boolean> l) ->
              engine.engine().catalogChanges().create(name, parsed, Operation.UNSTOPPABLE, l));
    }
  }

  /** Drops the database, and does something after the first chunk. */
  private boolean dropDatabase(Operation operation, Runnable meanwhile) {
    return engine.await(
        (WriteListener<Boolean> l) -> {
          engine.engine().catalogChanges().dropDatabase("big", operation, l);
          meanwhile.run();
        });
  }

  private int left() {
    return engine.engine().listings().collectionsOf("big").size();
  }

  private List<String> commands() {
    return engine.log.stream()
        .map(each -> new Doc(each.entry()))
        .filter(each -> each.get("op").string().equals("c"))
        .map(each -> each.get("o").doc().firstName())
        .toList();
  }

  @Test
  void othersWriteBetweenChunksAndTheDatabaseEndsWithTheLast() {
    create("c", MANY, "{}");
    create("v", 2, "{viewOn: 'c0'}");
    Runnable meanwhile =
        () -> {
          assertThat(engine.insert("{_id: 1}").errors()).isEmpty();
          assertThat(left()).isEqualTo(10 + 2 + 1);
          create("a", 1, "{}");
        };
    assertThat(dropDatabase(Operation.UNSTOPPABLE, meanwhile)).isTrue();
    assertThat(engine.engine().listings().databases()).containsExactly("test");
    assertThat(commands()).containsOnlyOnce("dropDatabase").endsWith("drop", "dropDatabase");
    TestEngine follower = new TestEngine(STORE, Runnable::run);
    follower.follow();
    follower.applyAll(engine.log);
    assertThat(follower.engine().listings().databases()).containsExactly("test");
  }

  @Test
  void theDatabaseEndsEvenIfAnotherRequestTakesTheRest() {
    create("c", DropMany.CHUNK + 1, "{}");
    Namespace last = new Namespace("big", "c99");
    Runnable meanwhile =
        () ->
            engine.await(
                (WriteListener<Integer> l) ->
                    engine.engine().catalogChanges().drop(last, Operation.UNSTOPPABLE, l));
    assertThat(dropDatabase(Operation.UNSTOPPABLE, meanwhile)).isTrue();
    assertThat(commands()).endsWith("dropDatabase");
  }

  @Test
  void aKilledDropLeavesTheRestForTheNextOneAlsoAfterARestart() {
    create("c", MANY, "{}");
    Operation killed =
        () -> {
          if (left() < MANY) {
            throw new TapdbException(ErrorCode.INTERRUPTED, "killed");
          }
        };
    assertThatThrownBy(() -> dropDatabase(killed, () -> {})).hasMessage("killed");
    assertThat(commands()).doesNotContain("dropDatabase");
    engine.restart();
    assertThat(left()).isEqualTo(10);
    assertThat(dropDatabase(Operation.UNSTOPPABLE, () -> {})).isTrue();
    assertThat(left()).isZero();
  }

  @Test
  void aPrimaryThatStepsDownDropsNoMore() {
    create("c", MANY, "{}");
    assertThatThrownBy(() -> dropDatabase(Operation.UNSTOPPABLE, engine::follow))
        .isInstanceOfSatisfying(
            TapdbException.class,
            refused -> assertThat(refused.code()).isEqualTo(ErrorCode.NOT_WRITABLE_PRIMARY));
    assertThat(left()).isEqualTo(10);
  }

  @Test
  void theListOfViewsIsDroppedInChunksWithoutTheCollections() {
    create("c", 1, "{}");
    create("v", MANY, "{viewOn: 'c0'}");
    int indexes =
        engine.await(
            (WriteListener<Integer> l) -> {
              Namespace views = Namespace.viewList("big");
              engine.engine().catalogChanges().drop(views, Operation.UNSTOPPABLE, l);
              assertThat(engine.engine().listings().viewCount("big")).isEqualTo(10);
            });
    assertThat(indexes).isZero();
    assertThat(left()).isEqualTo(1);
    assertThat(commands()).doesNotContain("dropDatabase");
  }
}
