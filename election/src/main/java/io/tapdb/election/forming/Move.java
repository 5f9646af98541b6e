// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.forming;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.SetConfig;
import java.util.Optional;

/** What a node that looks for its set does next. */
public sealed interface Move {
  /** Initiates the set. */
  record Found(SetConfig config) implements Move {}

  /** Proposes a configuration with this node to the primary. */
  record Join(HostPort primary, SetConfig config) implements Move {}

  /** Asks again; the reason is empty if all goes its way. */
  record Wait(String reason) implements Move {}

  /** Asks again, but an operator has to remove the cause. */
  record Stuck(String cause) implements Move {}

  /**
   * Changes nothing until its next start, as it is a member or was removed; the mismatch says how
   * its list differs from its set.
   */
  record Done(Optional<String> mismatch) implements Move {}
}
