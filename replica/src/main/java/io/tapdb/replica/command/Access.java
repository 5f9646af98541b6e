// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.replica.identity.Privilege;
import java.util.List;

/**
 * Who may run a command. Each command declares it; the node has no access control, so nothing is
 * refused for it.
 */
public sealed interface Access {
  /** Every client, also one that has not logged in. */
  record AnyClient() implements Access {}

  /** Every client that has logged in. The command acts on what belongs to that user only. */
  record LoggedIn() implements Access {}

  /**
   * Clients whose roles grant privileges.
   *
   * @param always what every request needs
   * @param dependent what a request may need as well, depending on its fields
   */
  record Privileged(List<Privilege> always, List<Privilege> dependent) implements Access {}
}
