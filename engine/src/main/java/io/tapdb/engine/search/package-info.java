// SPDX-License-Identifier: Apache-2.0
/**
 * Plans that read text and geospatial indexes. {@link io.tapdb.engine.search.TextAccess} and {@link
 * io.tapdb.engine.search.GeoAccess} offer them to the planner; {@code NearestFirst} is the search
 * by distance.
 */
package io.tapdb.engine.search;
