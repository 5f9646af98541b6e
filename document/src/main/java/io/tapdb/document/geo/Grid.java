// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * Divides space into nested cells and numbers them so that the cells inside of any cell have one
 * range of numbers. These numbers are the keys of a geospatial index.
 */
public sealed interface Grid permits PlaneGrid, SphereGrid {
  /**
   * Adds the keys of the cells that together cover a shape; none if the index leaves the value out.
   *
   * @return whether one of the cells is not of the smallest size
   * @throws TapdbException if the value cannot be indexed
   */
  boolean addKeys(Value shape, Keys keys, WorkMeter meter);

  /**
   * Whether a document is no shape, but may stand in place of all shapes of a field.
   *
   * @throws TapdbException if it is neither
   */
  boolean leavesOut(Doc value, WorkMeter meter);

  /** The largest cells, which together are all of the space. */
  List<Cell> roots();

  /** Whether the grid can bound the distances of this query. */
  boolean supports(NearQuery query);

  /** Receives the keys of shapes. */
  interface Keys {
    void accept(long key);

    /** Is told that releases before 0.7.0 refuse the shape. */
    default void noteNewFormat() {}
  }

  /** A cell of a grid. */
  interface Cell {
    /** The keys of the cell and of all cells inside it. */
    KeySpan span();

    /** The key of the cell itself, if the grid stores shapes in cells that have children. */
    KeySpan own();

    /** Its quarters; none if it is of the smallest size. */
    List<Cell> children();

    /** No point of the cell is nearer than this. */
    double nearest(NearQuery query);

    /** No point of the cell is further than this. */
    double farthest(NearQuery query);
  }
}
