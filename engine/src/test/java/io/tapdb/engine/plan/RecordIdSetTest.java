// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.testkit.Seeds;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecordIdSetTest {
  @Test
  void itAgreesWithAHashSet() {
    Seeds.forEach(
        50,
        random -> {
          RecordIdSet ids = new RecordIdSet(Operation.UNSTOPPABLE.queryMemory().part("ids"));
          Set<Long> twin = new HashSet<>();
          long bound = 2L << random.nextInt(40);
          for (int i = 0; i < 2000; i++) {
            long id = random.nextLong(1, bound);
            assertThat(ids.add(id)).isEqualTo(twin.add(id));
          }
        });
  }

  @Test
  void aWholeCollectionTakesAtMostAByteForEachDocument() {
    RecordIdSet ids = new RecordIdSet(Operation.UNSTOPPABLE.queryMemory().part("ids"));
    LongStream.rangeClosed(1, 1_000_000).forEach(ids::add);
    assertThat(ids.heldBytes()).isLessThanOrEqualTo(1_000_000);
  }
}
