// SPDX-License-Identifier: Apache-2.0
/**
 * Statistics by query shape. {@link io.tapdb.replica.shape.QueryStats} receives every finished read
 * and write. The {@code Fingerprint} of its bytes leads to its {@link
 * io.tapdb.replica.shape.ShapeEntry} in the {@code ShapeStore}; only a new one takes the longer way
 * through its {@link io.tapdb.replica.shape.ShapeKey}. The figures are summed up in a {@link
 * io.tapdb.replica.shape.Tally}, and a {@link io.tapdb.replica.shape.Timeline} tells how much of
 * them is recent.
 */
package io.tapdb.replica.shape;
