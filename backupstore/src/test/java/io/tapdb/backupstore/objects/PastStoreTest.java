// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.objects;

import static io.tapdb.backupstore.objects.ObjectStoreContract.bytes;
import static io.tapdb.backupstore.objects.ObjectStoreContract.get;
import static io.tapdb.backupstore.objects.ObjectStoreContract.names;
import static io.tapdb.backupstore.objects.ObjectStoreContract.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A bucket as it was, against copies that were made at the time. */
class PastStoreTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final AtomicLong now = new AtomicLong();

  @Test
  void everyTimeShowsWhatTheBucketHadThen() {
    Seeds.forEach(
        20,
        random -> {
          HeapBucket bucket = new HeapBucket(now::get, Duration.ofDays(1));
          Map<String, byte[]> model = new HashMap<>();
          Map<Long, Map<String, byte[]>> copies = new TreeMap<>();
          for (int step = 0; step < 30; step++) {
            now.addAndGet(random.nextLong(1000, 3000));
            String name = NAMES.get(random.nextInt(NAMES.size()));
            if (random.nextBoolean() && model.remove(name) != null) {
              bucket.delete(name);
            }
            if (random.nextBoolean()) {
              model.put(name, bytes(step));
              bucket.replace(name, bytes(step));
            }
            copies.put(now.addAndGet(1000), Map.copyOf(model));
          }
          for (Map.Entry<Long, Map<String, byte[]>> copy : copies.entrySet()) {
            ObjectStore past = new PastStore(bucket, copy.getKey(), Set.of());
            for (String name : NAMES) {
              assertThat(get(past, name)).isEqualTo(copy.getValue().get(name));
              assertThat(Set.copyOf(names(past, ""))).isEqualTo(copy.getValue().keySet());
            }
          }
        });
  }

  @Test
  void anAttackInTheSameSecondAndBesideAFollowerHidesNothing() throws IOException {
    HeapBucket bucket = new HeapBucket(now::get, Duration.ofDays(1));
    put(bucket, "log/pruned", bytes(1));
    bucket.delete("log/pruned");
    now.set(5100);
    for (String name : List.of("backup", "log/later", "forged")) {
      put(bucket, name, bytes(1));
      bucket.replace(name, bytes(2));
      bucket.delete(name);
      now.addAndGet(1000);
    }

    ObjectStore past = new PastStore(bucket, 5100, Set.of("log"));
    assertThat(names(past, "")).containsExactly("backup");
    assertThat(names(past, "log")).containsExactly("later");
    assertThat(get(past, "backup")).isEqualTo(get(past, "log/later")).isEqualTo(bytes(1));
    assertThat(names(new PastStore(bucket, 5100, Set.of()), "log")).isEmpty();
    assertThatThrownBy(() -> past.delete("backup")).hasMessageContaining("can only be read");
  }
}
