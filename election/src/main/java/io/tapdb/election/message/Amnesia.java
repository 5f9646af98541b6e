// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

/** What a member may have forgotten of its votes and of the entries that it has acknowledged. */
public enum Amnesia {
  /** Nothing. */
  NONE,
  /** It does not know how much, and asks the others. It helps neither to elect nor to commit. */
  ASKING,
  /** It knows the term, and lacks entries. It helps to commit, but not to elect. */
  CATCHING_UP;

  /** Whether it has voted in no later term than its present one, so that a primary may count it. */
  public boolean knowsTerm() {
    return this != ASKING;
  }
}
