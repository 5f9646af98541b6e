// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** A comb of long teeth, whose ring ends with these points. */
  private static String comb(int teeth, String end) {
    return IntStream.range(0, teeth)
        .mapToObj(i -> "[%1$se-3, 1], [%1$s.5e-3, 20]".formatted(i))
        .collect(Collectors.joining(", ", "[[-1, -5], ", ", " + end + ", [-1, -5]]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", [[1, -2], [2, -2], [2, -1], [1, -2]]"})
  void aJaggedRingIsCheckedWithLittleWorkForEachVertex(String hole) {
    int teeth = 5000;
    WorkMeter meter = new CountingOperation().meter();
    Value rings = value("[" + comb(teeth, "[30, -5]") + hole + "]");

    assertThat(new Rings(meter).polygon(rings).loop(0).numVertices()).isEqualTo(2 * teeth + 2);

    // the estimate for the call is counted in advance; S2's own comparisons would count nothing
    long compared = meter.total() - 32L * rings.length() - 2L * teeth * 512;
    assertThat(compared / (2L * teeth)).isBetween(500L, 8000L);
  }

  @Test
  void faultsOfLargeRingsAreFound() {
    Map.of(
            comb(600, "[-0.5, 10]"),
            "crosses edge",
            comb(600, "[30, -5], [0.3, 1]"),
            "Edge 601 has duplicate vertex with edge 1202",
            comb(600, "[30, -5]") + ", " + square(1, -4, 1) + ", " + square(1.5, -3.5, 1),
            "crosses loop")
        .forEach(
            (rings, fault) ->
                assertThat(
                        failsWith(
                            2,
                            fault,
                            () -> new Rings(WorkMeter.NONE).polygon(value("[" + rings + "]"))))
                    .contains(fault));
    String touching = comb(600, "[30, -5]") + ", " + square(1, -4, 1) + ", " + square(2, -3, 1);
    assertThat(new Rings(WorkMeter.NONE).polygon(value("[" + touching + "]")).numLoops())
        .isEqualTo(3);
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
