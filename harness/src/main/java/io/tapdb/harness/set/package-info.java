// SPDX-License-Identifier: Apache-2.0
/**
 * Replica sets on this machine. {@link io.tapdb.harness.set.TestCluster} starts, kills and freezes
 * the members of a set, which {@link io.tapdb.harness.set.SetShape} describes.
 */
package io.tapdb.harness.set;
