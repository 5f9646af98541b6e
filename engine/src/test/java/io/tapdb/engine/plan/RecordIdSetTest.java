// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecordIdSetTest {
  @Test
  void itAgreesWithASortedSet() {
    Seeds.forEach(
        50,
        random -> {
          RecordIdSet ids = new RecordIdSet(Operation.UNSTOPPABLE.queryMemory().part("ids"));
          Set<Long> twin = new TreeSet<>();
          long bound = 2L << random.nextInt(40);
          for (int i = 0; i < 2000; i++) {
            long id = random.nextLong(1, bound);
            assertThat(ids.contains(id)).isEqualTo(twin.contains(id));
            assertThat(ids.add(id)).isEqualTo(twin.add(id));
          }
          assertThat(LongStream.generate(ids.ascending()).takeWhile(id -> id != 0).boxed().toList())
              .isEqualTo(List.copyOf(twin));
        });
  }

  @Test
  void theIdsOfAHundredMillionRecordsTakeAboutABitEachAndAreCharged() {
    QueryMemory memory = Operation.UNSTOPPABLE.queryMemory();
    RecordIdSet ids = new RecordIdSet(memory.part("ids"));
    // these make each page a bitmap, which further ids do not enlarge
    for (long id = 1; id <= 100_000_000; id += 50) {
      ids.add(id);
    }
    assertThat(memory.bytes()).isEqualTo(ids.heldBytes()).isBetween(12_500_000L, 13_000_000L);
    LongStream.range(1, 100_000).forEach(ids::add);
    assertThat(ids.heldBytes()).isLessThan(13_000_000);
  }

  @Test
  void aFewIdsOfALargeCollectionTakeAFewBytesEach() {
    RecordIdSet ids = new RecordIdSet(Operation.UNSTOPPABLE.queryMemory().part("ids"));
    LongStream.rangeClosed(1, 100_000).forEach(i -> ids.add(1000 * i));
    assertThat(ids.heldBytes()).isLessThan(1_000_000);
  }
}
