// SPDX-License-Identifier: Apache-2.0
/**
 * Filters of find and {@code $match}: trees that decide whether a document matches.
 *
 * <p>{@link io.tapdb.document.filter.Filters} parses a filter document. Inner nodes are {@link
 * io.tapdb.document.filter.And}, {@link io.tapdb.document.filter.Or}, {@link
 * io.tapdb.document.filter.Nor} and {@link io.tapdb.document.filter.Not}; a leaf is a {@link
 * io.tapdb.document.filter.PathFilter}, which applies a test ({@code ValueMatcher}) to the values
 * at a path. Each operator has a test class, registered in {@code LeafOperators}. How paths descend
 * into arrays is defined only in {@code PathWalk}. The query planner reads a filter in its {@link
 * io.tapdb.document.filter.NormalForm}, whose leaves have index bounds ({@link
 * io.tapdb.document.filter.Intervals}).
 */
package io.tapdb.document.filter;
