// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.geometry.S2Error;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2Loop;
import com.google.common.geometry.S2Point;
import io.tapdb.document.WorkMeter;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class RingSweepTest {
  /** Points of a coarse grid, of which many are in line, around any place or the whole globe. */
  private static S2Loop ring(RandomGenerator random) {
    int step = List.of(1, 10, 45).get(random.nextInt(3));
    int east = 45 * random.nextInt(8);
    int north = -90 + step * random.nextInt(180 / step - 3);
    int count = random.nextInt(3, 9);
    List<S2Point> vertices = new ArrayList<>();
    while (vertices.size() < count) {
      int longitude = east + step * random.nextInt(-4, 4);
      vertices.add(S2LatLng.fromDegrees(north + step * random.nextInt(5), longitude).toPoint());
    }
    return new S2Loop(vertices);
  }

  @Test
  void itAgreesWithS2() {
    int[] valid = new int[1];
    Seeds.forEach(
        3000,
        random -> {
          S2Loop ring = ring(random);
          if (RingSweep.canTake(ring) && !ring.findValidationErrorNoIndex(new S2Error())) {
            boolean isValid = RingSweep.find(List.of(ring), WorkMeter.NONE) == null;
            assertThat(isValid).as("%s", ring).isEqualTo(ring.isValid());
            valid[0] += isValid ? 1 : 0;
          }
        });
    Seeds.assertCovered(valid[0], 500);
  }
}
