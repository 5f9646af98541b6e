// SPDX-License-Identifier: Apache-2.0
/**
 * Geospatial indexes: {@link io.tapdb.engine.index.geo.SphereKind} and {@link
 * io.tapdb.engine.index.geo.PlaneKind} validate their specifications, {@link
 * io.tapdb.engine.index.geo.GeoKeys} gives a document keys for the cells of its shapes.
 */
package io.tapdb.engine.index.geo;
