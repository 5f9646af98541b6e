// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import static io.tapdb.backupstore.objects.ObjectStoreContract.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backupstore.objects.HeapBucket;
import io.tapdb.testkit.Seeds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is kept stays locked, at a bounded cost. */
class LockExtensionTest {
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final String MANIFEST = "2026-12-21T150012Z.json";

  private final AtomicLong now = new AtomicLong(1000);
  private final HeapBucket bucket = new HeapBucket(now::get, Duration.ofDays(14));
  private final List<String> warnings = new ArrayList<>();

  private String add(String name) {
    bucket.replace(name, bytes(1));
    return name;
  }

  private String addLog(long number) {
    return add("log/" + HexFormat.of().toHexDigits(number) + "-0000000000000001.log");
  }

  private void extend() {
    LockExtension.run(bucket, bucket, warnings::add);
  }

  @Test
  void forMonthsAllThatIsKeptStaysLockedThoughPassesBreakOff() {
    RandomGenerator random = Seeds.random();
    List<String> lasting =
        List.of(
            add(MANIFEST),
            add("files/base-1.sst-1-0123456789abcdef"),
            add("keys/v1-000001-0123456789abcdef-0123456789abcdef"));
    Deque<String> log = new ArrayDeque<>();
    for (int day = 0; day < 60; day++) {
      now.addAndGet(DAY);
      for (int left = random.nextInt(60); left > 0; left--) {
        log.add(addLog(now.addAndGet(1000)));
      }
      // a second follower that is behind
      log.add(addLog(now.addAndGet(1000) - random.nextLong(now.get()) / 4));
      while (log.size() > 450) {
        bucket.delete(log.remove());
      }
      bucket.extensionsLeft.set(random.nextInt(100));
      extend();
      bucket.extensionsLeft.set(Integer.MAX_VALUE);
      extend();

      assertThat(
              Stream.concat(lasting.stream(), log.stream())
                  .map(name -> bucket.lockedUntil(name) - now.get()))
          .allMatch(left -> left >= 14 * DAY && left <= 21 * DAY);
    }
    assertThat(warnings)
        .containsOnly("the locks of the kept backups were not extended: access denied");
  }

  @Test
  void aSecondPassAsksOnceForEachBatchOfTheOplog() {
    LongStream.range(0, 600).forEach(this::addLog);
    extend();
    now.addAndGet(DAY);
    bucket.lockRequests.set(0);
    extend();
    assertThat(bucket.lockRequests).hasValue(3);
  }

  @Test
  void anOverwrittenVersionIsKeptButNothingDeletedOrForeign() {
    List<String> others =
        List.of(addLog(1), add("notes.json"), add("log/access.log"), add("files/photo"));
    bucket.delete(others.getFirst());
    bucket.delete(add(MANIFEST));
    bucket.replace(MANIFEST, bytes(2));
    now.addAndGet(20 * DAY);
    extend();

    assertThat(others).allMatch(name -> bucket.lockedUntil(name) < now.get());
    assertThat(bucket.lockedUntil(MANIFEST)).isGreaterThan(now.get());
    assertThat(warnings).singleElement().asString().contains(MANIFEST + " was overwritten");
  }
}
