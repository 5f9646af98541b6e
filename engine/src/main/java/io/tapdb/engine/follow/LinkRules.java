// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

/**
 * The rules that make a link apply each change exactly once.
 *
 * <p>Only {@link #SOUND} is correct. The rules are an interface so that tests can break one and
 * check that the violation is detected.
 */
public interface LinkRules {
  /** The correct rules. */
  LinkRules SOUND = new LinkRules() {};

  /** Whether a task is one log entry; otherwise each write is one, and the last has the mark. */
  default boolean logsTogether() {
    return true;
  }

  /** Whether a plan leaves out what the link's row covers, and is valid only with that row. */
  default boolean reliesOnRow() {
    return true;
  }

  /** Whether a mirror keeps what the origin's retention removes. */
  default boolean keepsExpired() {
    return true;
  }
}
