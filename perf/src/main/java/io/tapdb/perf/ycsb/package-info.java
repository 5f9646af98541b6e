// SPDX-License-Identifier: Apache-2.0
/**
 * YCSB's six core workloads, with which {@code against} compares two builds. {@code YcsbTable}
 * loads and runs them, and {@code CoreMix} has their properties. {@code TapDbBinding} maps YCSB's
 * operations to commands as YCSB's binding for MongoDB does, and {@code RowCodec} encodes rows.
 */
package io.tapdb.perf.ycsb;
