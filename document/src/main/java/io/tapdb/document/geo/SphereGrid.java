// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import com.google.common.geometry.S2Cap;
import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLngRect;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Region;
import com.google.common.geometry.S2RegionCoverer;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The grid of {@code 2dsphere} indexes: S2's cells, with their ids as keys. A point is stored in
 * its smallest cell, any other shape in a few cells of any size.
 */
public final class SphereGrid implements Grid {
  private static final int CELLS_OF_SHAPE = 8;
  private static final int CELLS_OF_QUERY = 16;

  @Override
  public boolean addKeys(Value shape, Keys keys, WorkMeter meter) {
    Geometry geometry = Geometry.stored(shape, meter);
    if (geometry.position() != null) {
      geometry.position().checkOnSphere();
    }
    if (geometry.needsNewFormat()) {
      keys.noteNewFormat();
    }
    cells(geometry, CELLS_OF_SHAPE, meter).forEach(cell -> keys.accept(cell.id()));
    return geometry.position() == null;
  }

  @Override
  public boolean leavesOut(Doc value, WorkMeter meter) {
    return value.isEmpty();
  }

  private static List<S2CellId> cells(Geometry geometry, int max, WorkMeter meter) {
    return geometry.position() == null
        ? cells(new Unbounded(geometry.region(meter)), max)
        : List.of(geometry.leaf());
  }

  private static List<S2CellId> cells(S2Region region, int max) {
    return S2RegionCoverer.builder().setMaxCells(max).build().getCovering(region).cellIds();
  }

  static List<KeySpan> cover(Geometry geometry, WorkMeter meter) {
    return overlapping(cells(geometry, CELLS_OF_QUERY, meter));
  }

  static List<KeySpan> cover(S2Cap circle) {
    return overlapping(cells(circle, CELLS_OF_QUERY));
  }

  /** The keys of the cells inside these, and of those around them. */
  private static List<KeySpan> overlapping(List<S2CellId> cells) {
    Set<KeySpan> spans = new LinkedHashSet<>();
    for (S2CellId cell : cells) {
      spans.add(new SphereCell(cell).span());
      for (int level = 0; level < cell.level(); level++) {
        spans.add(new SphereCell(cell.parent(level)).own());
      }
    }
    return List.copyOf(spans);
  }

  @Override
  public List<Cell> roots() {
    return IntStream.range(0, S2CellId.NUM_FACES)
        .<Cell>mapToObj(face -> new SphereCell(S2CellId.fromFace(face)))
        .toList();
  }

  @Override
  public boolean supports(NearQuery query) {
    return query.isSpherical();
  }

  private record SphereCell(S2CellId id) implements Cell {
    @Override
    public KeySpan span() {
      return new KeySpan(id.rangeMin().id(), id.rangeMax().id());
    }

    @Override
    public KeySpan own() {
      return new KeySpan(id.id(), id.id());
    }

    @Override
    public List<Cell> children() {
      return IntStream.range(0, id.isLeaf() ? 0 : 4)
          .<Cell>mapToObj(quarter -> new SphereCell(id.child(quarter)))
          .toList();
    }

    @Override
    public double nearest(NearQuery query) {
      return query.atLeast(this::angleTo);
    }

    @Override
    public double farthest(NearQuery query) {
      return query.atMost(this::angleTo);
    }

    private double angleTo(S2Point point) {
      return new S2Cell(id).getDistance(point).toAngle().radians();
    }
  }

  /**
   * Hides the bounds of a region from the coverer. They come from trigonometric functions, whose
   * last bits differ between machines, and every member must find the same cells.
   */
  private record Unbounded(S2Region region) implements S2Region {
    @Override
    public S2Cap getCapBound() {
      return S2Cap.full();
    }

    @Override
    public S2LatLngRect getRectBound() {
      return S2LatLngRect.full();
    }

    @Override
    public boolean contains(S2Cell cell) {
      return region.contains(cell);
    }

    @Override
    public boolean contains(S2Point point) {
      return region.contains(point);
    }

    @Override
    public boolean mayIntersect(S2Cell cell) {
      return region.mayIntersect(cell);
    }
  }
}
