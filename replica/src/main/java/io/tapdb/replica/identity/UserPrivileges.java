// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import io.tapdb.document.TapdbException;

/** The privileges of the user who sends a request, or in whose name the node works. */
public interface UserPrivileges {
  /** The user, with the privileges that it has now. */
  Identity identity();

  /**
   * The error that refuses the request or the work.
   *
   * @param why continues a sentence that begins with the user; quotes no values of a request
   */
  TapdbException refusal(String why);

  /** What a refusal adds about how to get that privilege. */
  default String advice(Action action, Resource resource) {
    return "";
  }

  /** Whether the user has that privilege. */
  default boolean has(Action action, Resource resource) {
    return action == Action.INTERNAL ? identity().isMember() : identity().allows(action, resource);
  }

  /** Throws the {@link #refusal} unless the user has that privilege. */
  default void need(Action action, Resource resource) {
    if (!has(action, resource)) {
      throw refusal("lacks the action " + action + " on " + resource + advice(action, resource));
    }
  }
}
