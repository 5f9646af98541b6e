// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.geo.GeoRegion;
import io.tapdb.document.geo.Globe;
import io.tapdb.document.geo.NearQuery;
import io.tapdb.document.geo.Position;
import io.tapdb.document.geo.SphereGrid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Work on one huge value, which S2 and ICU do in a single call. */
class LongCallsTest {
  private static final String POLYGON = Globe.polygon(circle(0.1));
  private static final Value SHAPE = value(POLYGON);
  private static final Value LINE = value(Globe.geoJson("LineString", Globe.pairs(circle(0.05))));
  private static final Value TEXT = Value.of("é".repeat(20_000));
  private static final Collation FRENCH = Collation.of(value("{locale: 'fr'}"));

  private static final Map<String, Function<WorkMeter, Object>> CALLS =
      Map.of(
          "keys of a polygon", meter -> keys(SHAPE, meter),
          "keys of a line", meter -> keys(LINE, meter),
          "distance",
              meter ->
                  NearQuery.around(value("[50, 50]"), true, 0, 9).nearest(List.of(SHAPE), meter),
          "circle", meter -> matches("{$centerSphere: [[0, 0], 1]}", SHAPE, meter),
          "two polygons", meter -> matches("{$geometry: " + POLYGON + "}", SHAPE, meter),
          "a line in a polygon", meter -> matches("{$geometry: " + POLYGON + "}", LINE, meter),
          "sort key", meter -> FRENCH.metered(meter).comparable(TEXT).toString(),
          "comparison", meter -> FRENCH.metered(meter).forStored().compare(TEXT, Value.of("e")));

  private static List<Position> circle(double angle) {
    return IntStream.range(0, 3000)
        .mapToObj(i -> Globe.from(new Position(0, 0), i * Math.TAU / 3000, angle))
        .toList();
  }

  private static List<Long> keys(Value shape, WorkMeter meter) {
    List<Long> keys = new ArrayList<>();
    new SphereGrid().addKeys(shape, keys::add, meter);
    return keys;
  }

  private static boolean matches(String region, Value shape, WorkMeter meter) {
    return GeoRegion.parse(value(region), true, WorkMeter.NONE).matches(shape, meter);
  }

  @Test
  void theyCanBeStoppedAndOtherwiseGiveTheSameResults() {
    CountingOperation stopped = new CountingOperation();
    stopped.stop();
    CALLS.forEach((name, call) -> failsWith(11601, name, () -> call.apply(stopped.meter())));
    CALLS.forEach(
        (name, call) ->
            assertThat(call.apply(new CountingOperation().meter()))
                .as(name)
                .isEqualTo(call.apply(WorkMeter.NONE)));
  }

  @Test
  void aContextMetersItsCollation() {
    CountingOperation operation = new CountingOperation();
    Collation bound = operation.parsing().withCollation(FRENCH).collation();
    assertThat(bound).isEqualTo(FRENCH);
    operation.stop();
    failsWith(11601, "long", () -> bound.keyOf(TEXT));
  }

  @Test
  void onlyALongCallTakesAThreadAndNotWhereOthersWait() {
    WorkMeter meter = new CountingOperation().meter();
    assertThat(meter.call(1000, Thread::currentThread)).isSameAs(Thread.currentThread());
    assertThat(meter.call(1 << 20, Thread::currentThread)).isNotSameAs(Thread.currentThread());
    meter.limit(4);
    assertThatThrownBy(() -> meter.call(1 << 20, () -> "")).isInstanceOf(WouldBlock.class);
  }
}
