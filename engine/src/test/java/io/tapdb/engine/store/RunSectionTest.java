// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** A memtable that takes some keys in runs, compared with one that takes all of them one by one. */
class RunSectionTest {
  private static final int INDEX = Tables.id(20, Tables.RANGE);
  private static final int KEYS = 60;

  private static byte[] key(int number) {
    return new byte[] {(byte) (number / 3), (byte) number};
  }

  private static byte[] value(RandomGenerator random) {
    return random.nextInt(3) == 0 ? null : new byte[random.nextInt(4)];
  }

  @Test
  void everyTimestampShowsTheSameAlsoAfterASpill() {
    Seeds.forEach(40, RunSectionTest::compare);
  }

  private static void compare(RandomGenerator random) throws IOException {
    Memtable singly = new Memtable(0);
    Memtable mixed = new Memtable(0);
    long now = 1;
    for (int write = 0; write < 20; write++) {
      // the writes of a transaction have one timestamp
      now += random.nextInt(3) == 0 ? 0 : 1;
      write(singly, mixed, now, random);
      if (random.nextInt(10) == 0) {
        fill(List.of(singly, mixed), now, KEYS + write);
      }
    }
    Layer spilled = SpilledLayer.of(mixed, new HeapSpillStore());
    for (long at = 0; at <= now; at++) {
      byte[] key = key(random.nextInt(KEYS));
      KeyRange range = random.nextBoolean() ? KeyRange.ALL : new KeyRange(key, null);
      boolean reverse = random.nextBoolean();
      for (Layer layer : List.of(mixed, spilled)) {
        assertThat(entries(layer.cursor(INDEX, range, reverse, at)))
            .isEqualTo(entries(singly.cursor(INDEX, range, reverse, at)));
        assertThat(text(layer.find(INDEX, key, at))).isEqualTo(text(singly.find(INDEX, key, at)));
      }
      byte[] prefix = Arrays.copyOf(key, random.nextInt(1, 3));
      assertThat(mixed.hasNewer(INDEX, prefix, at)).isEqualTo(singly.hasNewer(INDEX, prefix, at));
    }
  }

  private static void write(Memtable singly, Memtable mixed, long at, RandomGenerator random) {
    KeyRun.Builder run = new KeyRun.Builder();
    boolean asRun = random.nextBoolean();
    for (int number : random.ints(random.nextInt(1, 12), 0, KEYS).distinct().toArray()) {
      byte[] value = value(random);
      singly.put(INDEX, key(number), at, value);
      if (asRun) {
        run.add(key(number), value);
      } else {
        mixed.put(INDEX, key(number), at, value);
      }
    }
    if (asRun) {
      mixed.put(INDEX, run.build(), at);
    }
  }

  private static void fill(List<Memtable> memtables, long at, int number) {
    KeyRun.Builder run = new KeyRun.Builder();
    run.add(key(number), new byte[0]);
    memtables.forEach(each -> each.fill(INDEX, run.build(), at));
  }

  private static List<String> entries(EntryCursor cursor) {
    List<String> all = new ArrayList<>();
    try (cursor) {
      while (cursor.next()) {
        all.add(Arrays.toString(cursor.key()) + Arrays.toString(cursor.value()));
      }
    }
    return all;
  }

  private static String text(Version version) {
    return version == null ? "none" : Arrays.toString(version.value);
  }
}
