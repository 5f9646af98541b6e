// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** An index that is filled in runs while writes maintain it, compared with a sorted set. */
class FilledKeysTest {
  private static final int INDEX = Tables.id(20, Tables.RANGE);
  private static final int KEYS = 120;

  private static byte[] key(int number) {
    return new byte[] {(byte) (2 * number), 1};
  }

  private static byte[] value(int number) {
    return new byte[number % 3];
  }

  @Test
  void fromTheEndOfTheBuildOnEveryTimestampShowsTheKeysOfItsDocuments() {
    Seeds.forEach(60, FilledKeysTest::build);
  }

  private static void build(RandomGenerator random) throws IOException {
    Memtable memtable = new Memtable(0);
    NavigableSet<Integer> wanted = new TreeSet<>();
    random.ints(KEYS, 0, KEYS).forEach(wanted::add);
    long now = 1;
    int chunks = random.nextInt(1, 40);
    // a build that is resumed fills its first chunks again
    for (int chunk = -random.nextInt(3); chunk < chunks; chunk++) {
      for (int writes = random.nextInt(15); writes > 0; writes--) {
        write(memtable, wanted, random.nextInt(KEYS), ++now);
      }
      KeyRun.Builder run = new KeyRun.Builder();
      for (int number : wanted.reversed()) {
        if (number % chunks == Math.floorMod(chunk, chunks)) {
          run.add(key(number), value(number));
        }
      }
      memtable.fill(INDEX, run.build(), now);
      if (random.nextBoolean()) {
        var unused = memtable.find(INDEX, key(random.nextInt(KEYS)), now);
      }
    }
    long built = now;
    List<NavigableSet<Integer>> states = new ArrayList<>(List.of(new TreeSet<>(wanted)));
    while (states.size() < 20) {
      write(memtable, wanted, random.nextInt(KEYS), ++now);
      states.add(new TreeSet<>(wanted));
    }
    for (Layer layer : List.of(memtable, SpilledLayer.of(memtable, new HeapSpillStore()))) {
      for (int state = 0; state < states.size(); state++) {
        check(layer, built + state, states.get(state), random);
      }
    }
  }

  private static void write(Memtable into, NavigableSet<Integer> wanted, int number, long at) {
    boolean added = wanted.add(number);
    if (!added) {
      wanted.remove(number);
    }
    into.put(INDEX, key(number), at, added ? value(number) : null);
  }

  private static void check(Layer layer, long at, NavigableSet<Integer> keys, RandomGenerator any) {
    int low = any.nextInt(KEYS / 2);
    int high = any.nextInt(KEYS / 2, KEYS);
    int bound = any.nextInt(low, high + 1);
    boolean reverse = any.nextBoolean();
    List<Integer> found = new ArrayList<>();
    try (EntryCursor cursor = layer.cursor(INDEX, new KeyRange(key(low), key(high)), reverse, at)) {
      cursor.seek(key(bound));
      while (cursor.next()) {
        if (cursor.value() != null) {
          found.add((cursor.key()[0] & 0xff) / 2);
          assertThat(cursor.value()).isEqualTo(value(found.getLast()));
        }
      }
    }
    assertThat(found)
        .containsExactlyElementsOf(
            reverse ? keys.subSet(low, true, bound, false).reversed() : keys.subSet(bound, high));
    Version version = layer.find(INDEX, key(bound), at);
    assertThat(version != null && version.value != null).isEqualTo(keys.contains(bound));
  }
}
