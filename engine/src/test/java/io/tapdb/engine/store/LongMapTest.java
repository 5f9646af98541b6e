// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LongMapTest {
  /** Runs of neighbours, and keys that all have the same place within their runs. */
  @Test
  void findsWhatWasPutLastWhateverTheDistanceOfTheKeys() {
    Seeds.forEach(
        20,
        random -> {
          LongMap<Integer> map = new LongMap<>();
          Map<Long, Integer> model = new HashMap<>();
          long distance = 1L << random.nextInt(8);
          for (int run = 0; run < 30; run++) {
            long first = distance * random.nextInt(-1000, 5000);
            for (int i = random.nextInt(200); i >= 0; i--) {
              long key = first + i * distance;
              assertThat(map.get(key)).isEqualTo(model.put(key, run));
              map.put(key, run);
            }
          }
          model.forEach((key, value) -> assertThat(map.get(key)).isEqualTo(value));
        });
  }
}
