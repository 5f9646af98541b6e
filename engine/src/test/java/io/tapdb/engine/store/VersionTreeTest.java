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

  private final Arena arena = new Arena(new ChunkPool(false));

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
          VersionTree tree = new VersionTree(arena);
          NavigableMap<byte[], Integer> twin = new TreeMap<>(Arrays::compareUnsigned);
          for (int left = random.nextInt(3000); left >= 0; left--) {
            byte[] key = key(random, shared);
            assertThat(tree.get(key)).isEqualTo(twin.getOrDefault(key, Arena.NONE));
            int blob = tree.add(key);
            assertThat(blob).isEqualTo(twin.computeIfAbsent(key, any -> blob));
          }
          for (int i = 0; i < 20; i++) {
            byte[] low = random.nextInt(4) == 0 ? null : key(random, shared);
            byte[] high = random.nextInt(4) == 0 ? null : key(random, shared);
            walk(tree, twin, new KeyRange(low, high), random.nextBoolean());
          }
        });
  }

  private void walk(
      VersionTree tree, NavigableMap<byte[], Integer> twin, KeyRange range, boolean reverse) {
    VersionTree.Walk walk = tree.walk(range, reverse);
    for (Map.Entry<byte[], Integer> entry : (reverse ? twin.descendingMap() : twin).entrySet()) {
      if (range.contains(entry.getKey())) {
        assertThat(walk.next() && Arrays.equals(Blobs.bytes(arena, walk.key()), entry.getKey()))
            .isTrue();
        assertThat(walk.key()).isEqualTo(entry.getValue());
      }
    }
    assertThat(walk.next()).isFalse();
    assertThat(walk.next()).isFalse();
  }

  @Test
  void aWalkGoesOnThroughLeavesThatAreSplitMeanwhile() {
    for (boolean reverse : new boolean[] {false, true}) {
      VersionTree tree = new VersionTree(arena);
      for (long id = 0; id < 10_000; id += 100) {
        tree.add(Tables.recordKey(id));
      }
      VersionTree.Walk walk = tree.walk(KeyRange.ALL, reverse);
      long last = reverse ? Long.MAX_VALUE : -1;
      int old = 0;
      while (walk.next()) {
        long id = Tables.recordId(Blobs.bytes(arena, walk.key()));
        assertThat(reverse ? id < last : id > last).isTrue();
        last = id;
        if (id % 100 == 0) {
          old++;
          for (long added = old; added < 10_000 && old < 100; added += 100) {
            tree.add(Tables.recordKey(added));
          }
        }
      }
      assertThat(old).isEqualTo(100);
    }
  }
}
