// SPDX-License-Identifier: Apache-2.0
/**
 * What was released keeps working: {@link io.tapdb.acceptance.released.ReleasedNamesTest} looks for
 * every name that programs and scripts may use, {@link
 * io.tapdb.acceptance.released.ReleasedDataTest} opens data directories of released versions, and
 * {@link io.tapdb.acceptance.released.ReleasedLinksTest} sets that follow each other. For a
 * release, {@code -Dreleased=rewrite} records the names and data of the current version.
 */
package io.tapdb.acceptance.released;
