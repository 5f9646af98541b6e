// SPDX-License-Identifier: Apache-2.0
/**
 * TapDB beside MongoDB, both through MongoDB's driver. The classes named {@code *Rows} declare what
 * is measured: each fills a {@code Group} of rows that share their servers and {@code Data}. A
 * {@code Comparison} gives each {@code Side} its turns at a {@code Row} and judges the result.
 */
package io.tapdb.perf.mongodb;
