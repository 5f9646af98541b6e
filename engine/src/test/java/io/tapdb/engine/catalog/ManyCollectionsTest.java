// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.CatalogChanges;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.testkit.Soak;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What one collection costs does not grow with their number; counted in allocated bytes. */
class ManyCollectionsTest {
  private static final int SAMPLE = 50;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  @Test
  @Tag("full")
  void aCollectionAmongThousandsCostsAboutAsMuchAsAmongFew() {
    assertAtMostTwice(100, 2000);
  }

  @Test
  @Tag("soak")
  void aCollectionAmongAHundredThousandCostsAtMostTwiceAsMuchAsAmongAThousand() {
    assertAtMostTwice(1000, Soak.scale(100_000, 10_000));
  }

  private static void assertAtMostTwice(int few, int many) {
    // loading classes allocates too
    var unused = new Scene(SAMPLE).costs();
    Map<String, Long> large = new Scene(many).costs();
    Map<String, Long> small = new Scene(few).costs();
    large.forEach(
        (what, bytes) -> assertThat(bytes).as(what).isLessThanOrEqualTo(2 * small.get(what)));
  }

  private static final class Scene {
    private final TestEngine engine =
        new TestEngine(new StoreSettings(1 << 28, 1 << 29, 1 << 30, 0, 0), Runnable::run);
    private final Map<String, Long> costs = new LinkedHashMap<>();
    private final int count;

    Scene(int count) {
      this.count = count;
    }

    Map<String, Long> costs() {
      Doc view = Json.parse("{viewOn: 'c0'}");
      measure("create", count, i -> create("c" + i, Doc.EMPTY));
      measure("create a view", count / 4, i -> create("v" + i, view));
      measure("list one", SAMPLE, i -> engine.engine().listings().listed(name("c" + i)));
      measure("list databases", SAMPLE, i -> engine.engine().listings().databases());
      measureAll("list", () -> engine.engine().listings().collectionsOf("test"));
      measureAll("replay", engine::restart);
      engine.flushAll();
      measureAll("start", engine::restart);
      measure("drop", SAMPLE, i -> drop("c" + i));
      measureAll(
          "dropDatabase",
          () ->
              engine.await(
                  (WriteListener<Boolean> l) ->
                      changes().dropDatabase("test", Operation.UNSTOPPABLE, l)));
      assertThat(engine.engine().listings().databases()).isEmpty();
      return costs;
    }

    private void measure(String what, int times, IntConsumer action) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < times; i++) {
        action.accept(i);
      }
      costs.put(what, (THREADS.getCurrentThreadAllocatedBytes() - before) / times);
    }

    private void measureAll(String what, Runnable action) {
      measure(what, 1, i -> action.run());
      costs.put(what, costs.get(what) / count);
    }

    private CatalogChanges changes() {
      return engine.engine().catalogChanges();
    }

    private static Namespace name(String collection) {
      return new Namespace("test", collection);
    }

    private void create(String collection, Doc options) {
      engine.await(
          (WriteListener<Boolean> l) ->
              changes().create(name(collection), options, Operation.UNSTOPPABLE, l));
    }

    private void drop(String collection) {
      engine.await(
          (WriteListener<Integer> l) -> changes().drop(name(collection), Operation.UNSTOPPABLE, l));
    }
  }
}
