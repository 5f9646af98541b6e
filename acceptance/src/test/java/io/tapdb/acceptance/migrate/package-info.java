// SPDX-License-Identifier: Apache-2.0
/**
 * Tests of {@code tapdb migrate} as a process between real servers. The other side is the MongoDB
 * that {@code TAPDB_MONGOD} names, or else TapDB. Nothing here uses the tool's code.
 */
package io.tapdb.acceptance.migrate;
