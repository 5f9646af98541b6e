// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The grid of {@code 2d} indexes: a square that is halved both ways again and again. A key has the
 * bits of a point's column and row in turn, and is shifted to sort as a signed number.
 *
 * @param bits how often the square is halved, 1 to 32
 * @param min the least coordinate
 * @param max the greatest coordinate
 */
public record PlaneGrid(int bits, double min, double max) implements Grid {
  private static final int CELLS_OF_QUERY = 16;

  @Override
  public boolean addKeys(Value shape, Keys keys, WorkMeter meter) {
    if ((!shape.isDocument() && !shape.isArray()) || shape.doc().isEmpty()) {
      return false;
    }
    Geometry pair = Position.isPair(shape) ? Geometry.storedOrNull(shape, meter) : null;
    if (pair == null) {
      throw noPair(
          shape.doc().size() == 1
              ? QueryErrorCode.GEO_PAIR_TOO_SHORT
              : QueryErrorCode.GEO_PAIR_NOT_NUMBERS);
    }
    if (!new Box(min, min, max, max).contains(pair.position())) {
      throw new TapdbException(
          QueryErrorCode.GEO_PAIR_OUT_OF_BOUNDS,
          "point not in interval of [ " + min + ", " + max + " ]: " + shape);
    }
    Position point = pair.position();
    keys.accept(new PlaneCell(this, bits, stripe(point.x()), stripe(point.y())).span().first());
    return false;
  }

  /** A document of pairs: they are validated, but no query matches them. */
  @Override
  public boolean leavesOut(Doc value, WorkMeter meter) {
    if (value.isEmpty() || Position.isPair(Value.of(value))) {
      return false;
    }
    FieldCursor field = value.fields();
    while (field.next()) {
      meter.step();
      if (!field.value().isDocument() && !field.value().isArray()) {
        throw noPair(QueryErrorCode.GEO_PAIR_EXPECTED);
      }
      addKeys(field.value(), key -> {}, meter);
    }
    return true;
  }

  private static TapdbException noPair(QueryErrorCode code) {
    return new TapdbException(
        code,
        "location object expected, location array not in correct format: a 2d index takes pairs"
            + " of numbers, a 2dsphere index also GeoJSON");
  }

  /** The column or row of a coordinate. */
  private long stripe(double coordinate) {
    return Math.min((1L << bits) - 1, (long) Math.scalb((coordinate - min) / (max - min), bits));
  }

  @Override
  public List<Cell> roots() {
    return List.of(new PlaneCell(this, 0, 0, 0));
  }

  @Override
  public boolean supports(NearQuery query) {
    return !query.isInMetres();
  }

  /** The smallest cells of one size of which only a few may touch a region. */
  List<KeySpan> cover(Predicate<Box> mayTouch) {
    List<PlaneCell> cells = List.of(new PlaneCell(this, 0, 0, 0));
    for (int level = 0; level < bits; level++) {
      List<PlaneCell> smaller =
          cells.stream()
              .flatMap(PlaneCell::quarters)
              .filter(cell -> mayTouch.test(cell.box()))
              .toList();
      if (smaller.size() > CELLS_OF_QUERY) {
        break;
      }
      cells = smaller;
    }
    return cells.stream().map(PlaneCell::span).toList();
  }

  private record PlaneCell(PlaneGrid grid, int level, long column, long row) implements Cell {
    @Override
    public KeySpan span() {
      long path = 0;
      for (int bit = level - 1; bit >= 0; bit--) {
        path = (path << 2) | (((column >> bit) & 1) << 1) | ((row >> bit) & 1);
      }
      long first = path << (Long.SIZE - 2 * level);
      long inside = level == Integer.SIZE ? 0 : -1L >>> (2 * level);
      return new KeySpan(first ^ Long.MIN_VALUE, (first | inside) ^ Long.MIN_VALUE);
    }

    @Override
    public KeySpan own() {
      return null;
    }

    Stream<PlaneCell> quarters() {
      return IntStream.range(0, level == grid.bits ? 0 : 4)
          .mapToObj(i -> new PlaneCell(grid, level + 1, 2 * column + i / 2, 2 * row + i % 2));
    }

    @Override
    public List<Cell> children() {
      return quarters().map(Cell.class::cast).toList();
    }

    /** A little larger than the cell, since rounding may put a point into its neighbour. */
    Box box() {
      double side = Math.scalb(grid.max - grid.min, -level);
      double slack = 16 * Math.ulp(Math.max(Math.abs(grid.min), Math.abs(grid.max)));
      double left = grid.min + column * side;
      double bottom = grid.min + row * side;
      return new Box(left - slack, bottom - slack, left + side + slack, bottom + side + slack);
    }

    @Override
    public double nearest(NearQuery query) {
      return query.isSpherical()
          ? query.atLeast(box()::angleTo)
          : Math.nextDown(box().nearest(query.origin()));
    }

    @Override
    public double farthest(NearQuery query) {
      return query.isSpherical()
          ? query.atMost(box()::angleTo)
          : Math.nextUp(box().farthest(query.origin()));
    }
  }
}
