// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.Seeds;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The merged slices of a timeline give the same figures as a list of all minutes. */
class TimelineTest {
  @Test
  void eachWindowHasExactlyTheExecutionsSinceItsStart() {
    Seeds.forEach(
        3,
        random -> {
          NavigableMap<Long, ShapeTotals> all = new TreeMap<>();
          long minute = random.nextLong(-3000, 3000);
          Timeline timeline = Timeline.from(minute);
          for (int i = 0; i < 3000; i++) {
            long micros = random.nextLong(1_000_000);
            ShapeTotals open = new ShapeTotals(2, micros + 1, micros, i, 3, 4);
            all.put(minute, open);
            minute += random.nextInt(100) == 0 ? random.nextInt(1, 200) : 1;
            for (TimeWindow window : TimeWindow.values()) {
              assertThat(timeline.within(window, minute, open))
                  .isEqualTo(
                      all.tailMap(window.firstMinute(minute)).values().stream()
                          .reduce(ShapeTotals.NONE, ShapeTotals::plus));
            }
            timeline = timeline.next(open, minute);
            assertThat(timeline.slices()).hasSizeLessThanOrEqualTo(25);
          }
        });
  }
}
