// SPDX-License-Identifier: Apache-2.0
/**
 * Geometry on the sphere and in the plane: GeoJSON and legacy coordinate pairs, the regions of
 * {@code $geoWithin} and {@code $geoIntersects}, distances, and the grids of geospatial indexes.
 *
 * <p>Start with {@link io.tapdb.document.geo.Geometry}, {@link io.tapdb.document.geo.GeoRegion} and
 * {@link io.tapdb.document.geo.Grid}. The sphere's predicates and cells are those of Google's S2.
 *
 * <p>Cells are stored in indexes, so they are part of the data format: whatever changes the cells
 * of a shape, a new release of S2 included, needs a new index version. {@code StoredCellsTest} pins
 * them.
 */
package io.tapdb.document.geo;
