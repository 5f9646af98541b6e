// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

/**
 * What a member remembers of the builds of an index, from one version to the next.
 *
 * @param newSince see {@link IndexGap#newSince}
 * @param failed whether an attempt has failed since the index last answered
 */
record BuildHistory(long newSince, boolean failed) {
  /** Of an index that has answered. */
  static final BuildHistory ANSWERED = new BuildHistory(0, false);

  BuildHistory withFailure() {
    return new BuildHistory(newSince, true);
  }
}
