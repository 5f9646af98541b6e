// SPDX-License-Identifier: Apache-2.0
/**
 * {@link io.tapdb.proto.spelling.Spelling} lets the driver, the server and the tools suggest what a
 * misspelt option means. Internal to TapDB.
 */
package io.tapdb.proto.spelling;
