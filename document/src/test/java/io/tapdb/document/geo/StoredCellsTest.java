// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.WorkMeter;
import io.tapdb.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/**
 * Pins the keys that geospatial indexes store. If this fails, for example with a new release of S2,
 * existing indexes would keep keys that no write removes: add an index version instead of changing
 * what is expected here.
 */
class StoredCellsTest {
  private static String keys(Grid grid, String shape) {
    List<String> keys = new ArrayList<>();
    grid.addKeys(
        value(shape), key -> keys.add(Long.toHexString(key).replaceAll("0+$", "")), WorkMeter.NONE);
    return String.join(" ", keys);
  }

  @Test
  void shapesKeepTheirCellsOnTheSphere() {
    for (String[] row :
        table(
            """
            Point | [-73.9857, 40.7484] | 89c259a9a9647d73
            Point | [0, 0] | 1000000000000001
            Point | [180, -90] | b000000000000001
            LineString | [[170, 0], [-170, 0]] | 655 657 6f9 6ff 701 707 7a9 7ab
            Polygon | [[[13, 52], [14, 52], [14, 53], [13, 53], [13, 52]]] | 47078aac 4707f 47a84 47a88c 47a8f 47a91 47a974 47a9c
            MultiPoint | [[1, 2], [100, -40]] | 10036e17ca9fb709 28350f28360d0ca7
            """)) {
      assertThat(keys(new SphereGrid(), Globe.geoJson(row[0], row[1]))).isEqualTo(row[2]);
    }
  }

  @Test
  void manyShapesKeepTheirCells() {
    CRC32 sum = new CRC32();
    RandomGenerator random = Seeds.random(1);
    for (int i = 0; i < 300; i++) {
      double x = random.nextInt(-170_000, 170_000) / 1000.0;
      double y = random.nextInt(-80_000, 80_000) / 1000.0;
      double size = Math.scalb(8.0, -random.nextInt(16));
      List<Position> corners =
          List.of(new Position(x, y), new Position(x + size, y), new Position(x, y + size));
      String line = Globe.geoJson("LineString", Globe.pairs(corners));
      for (String shape : List.of(Globe.pair(corners.getFirst()), line, Globe.polygon(corners))) {
        sum.update(keys(new SphereGrid(), shape).getBytes(StandardCharsets.UTF_8));
      }
    }
    assertThat(sum.getValue()).isEqualTo(638345700L);
  }

  @Test
  void pointsKeepTheirCellsInThePlane() {
    assertThat(keys(new PlaneGrid(26, -180, 180), "[-73.9857, 40.7484]"))
        .isEqualTo("e1da7d4e22112");
    assertThat(keys(new PlaneGrid(32, 0, 1), "[1, 1]")).isEqualTo("7fffffffffffffff");
    assertThat(keys(new PlaneGrid(2, 0, 4), "[3.5, 1]")).isEqualTo("3");
  }
}
