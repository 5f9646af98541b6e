// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

/**
 * The rules by which a search matches exactly the documents of its snapshot. There is only one
 * correct choice; tests break a rule, and check that this is noticed.
 */
public interface IndexingRules {
  IndexingRules SOUND = new IndexingRules() {};

  /** Whether a query also replaces the records that the files have in a later version. */
  default boolean masksLaterVersions() {
    return true;
  }

  /** Whether the files get only what can never be rolled back. */
  default boolean waitsForStable() {
    return true;
  }
}
