// SPDX-License-Identifier: Apache-2.0
/**
 * Feature levels, which keep a set working while its members are upgraded one by one. {@link
 * io.tapdb.replica.node.FeatureLevels} raises the level of the data for the first command that
 * needs it, once all members support it. {@link io.tapdb.replica.level.StoredLevel} is the level in
 * the data, {@link io.tapdb.replica.level.RequiredLevels} the level required to read this member's
 * directory, and {@link io.tapdb.replica.level.ReportedLevels} the levels that the other members
 * have reported.
 */
package io.tapdb.replica.level;
