// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RingsTest {
  private static String square(double x, double y, double side) {
    return "[[%1$s, %2$s], [%3$s, %2$s], [%3$s, %4$s], [%1$s, %4$s], [%1$s, %2$s]]"
        .formatted(x, y, x + side, y + side);
  }

  private static Value rings(String holes) {
    return value("[" + square(0, 0, 30) + ", " + holes + "]");
  }

  @Test
  void holesMayTouchButNotCrossOrNest() {
    assertThat(
            new Rings(WorkMeter.NONE)
                .polygon(rings(square(1, 1, 1) + ", " + square(2, 2, 1)))
                .isValid())
        .isTrue();
    String outer = square(1, 1, 5);
    for (String inner :
        List.of(
            square(2, 2, 1),
            "[[1, 1], [3, 2], [2, 3], [1, 1]]",
            "[[6, 6], [3, 2], [2, 3], [6, 6]]")) {
      for (String holes : List.of(outer + ", " + inner, inner + ", " + outer)) {
        assertThat(failsWith(2, holes, () -> new Rings(WorkMeter.NONE).polygon(rings(holes))))
            .contains("nested");
      }
    }
    assertThat(
            failsWith(
                2,
                "crossing",
                () -> new Rings(WorkMeter.NONE).polygon(rings(outer + ", " + square(4, 4, 5)))))
        .contains("isn't valid");
  }

  @Test
  void manyHolesCanBeInterrupted() {
    Value many =
        rings(
            IntStream.range(0, 200)
                .mapToObj(i -> square(1 + i % 20, 1 + Math.floorDiv(i, 20), 0.5))
                .collect(Collectors.joining(", ")));
    CountingOperation operation = new CountingOperation();
    assertThat(new Rings(operation.meter()).polygon(many).numLoops()).isEqualTo(201);
    operation.stop();
    failsWith(11601, "holes", () -> new Rings(operation.meter()).polygon(many));
  }
}
