// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The tree compared with a sorted map; {@link SectionsTest} reads it while it is written. */
class VersionTreeTest {
  private static final byte[] BYTES = {0, 0, 1, 127, -128, -1};

  /** Keys of any length from none on, which share long beginnings and end in zeros. */
  private static byte[] key(RandomGenerator random, int shared) {
    int equal = random.nextInt(20) == 0 ? random.nextInt(shared + 1) : shared;
    byte[] key = new byte[equal + random.nextInt(12)];
    for (int i = equal; i < key.length; i++) {
      key[i] = BYTES[random.nextInt(BYTES.length)];
    }
    return key;
  }

  @Test
  void itFindsAndWalksWhatASortedMapDoes() {
    Seeds.forEach(
        40,
        random -> {
          int shared = random.nextInt(20);
          VersionTree tree = new VersionTree();
          NavigableMap<byte[], Version> twin = new TreeMap<>(Arrays::compareUnsigned);
          for (int timestamp = random.nextInt(3000); timestamp >= 0; timestamp--) {
            byte[] key = key(random, shared);
            assertThat(tree.get(key)).isSameAs(twin.get(key));
            assertThat(tree.put(key, timestamp, key)).isSameAs(twin.get(key));
            assertThat(tree.get(key).older).isSameAs(twin.put(key, tree.get(key)));
          }
          for (int i = 0; i < 20; i++) {
            byte[] low = random.nextInt(4) == 0 ? null : key(random, shared);
            byte[] high = random.nextInt(4) == 0 ? null : key(random, shared);
            walk(tree, twin, new KeyRange(low, high), random.nextBoolean());
          }
        });
  }

  private static void walk(
      VersionTree tree, NavigableMap<byte[], Version> twin, KeyRange range, boolean reverse) {
    VersionTree.Walk walk = tree.walk(range, reverse);
    for (Map.Entry<byte[], Version> entry : (reverse ? twin.descendingMap() : twin).entrySet()) {
      if (range.contains(entry.getKey())) {
        assertThat(walk.next() && Arrays.equals(walk.key(), entry.getKey())).isTrue();
        assertThat(walk.newest()).isSameAs(entry.getValue());
      }
    }
    assertThat(walk.next()).isFalse();
    assertThat(walk.next()).isFalse();
  }

  @Test
  void aWalkGoesOnThroughLeavesThatAreSplitMeanwhile() {
    for (boolean reverse : new boolean[] {false, true}) {
      VersionTree tree = new VersionTree();
      for (long id = 0; id < 10_000; id += 100) {
        tree.put(Tables.recordKey(id), 1, null);
      }
      VersionTree.Walk walk = tree.walk(KeyRange.ALL, reverse);
      long last = reverse ? Long.MAX_VALUE : -1;
      int old = 0;
      while (walk.next()) {
        long id = Tables.recordId(walk.key());
        assertThat(reverse ? id < last : id > last).isTrue();
        last = id;
        if (walk.newest().timestamp == 1) {
          old++;
          for (long added = old; added < 10_000 && old < 100; added += 100) {
            tree.put(Tables.recordKey(added), 2, null);
          }
        }
      }
      assertThat(old).isEqualTo(100);
    }
  }
}
