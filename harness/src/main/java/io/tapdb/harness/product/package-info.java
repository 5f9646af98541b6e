// SPDX-License-Identifier: Apache-2.0
/**
 * TapDB and a real MongoDB side by side. {@link io.tapdb.harness.product.ServerSet} runs a replica
 * set of either, and {@link io.tapdb.harness.product.MongoDb} finds MongoDB's programs.
 */
package io.tapdb.harness.product;
