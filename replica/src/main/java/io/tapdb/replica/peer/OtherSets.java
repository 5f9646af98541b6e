// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.peer;

import java.util.Optional;

/**
 * The port to other sets, implemented by the process or by a simulator. Its connections carry no
 * cluster time, and do not depend on the configuration of this set. Thread-safe.
 */
@FunctionalInterface
public interface OtherSets {
  /** Every call fails. */
  OtherSets NONE = route -> Peers.NONE;

  /**
   * How to connect. Only the process knows the passwords.
   *
   * @param credential the name of a stored credential; empty for the default one, if there is any
   * @param tls whether to use TLS; empty to connect as to the members of this set
   */
  record Route(String credential, Optional<Boolean> tls) {
    public static final Route DEFAULT = new Route("", Optional.empty());
  }

  /** The nodes that are reached that way; only {@link Peers#call} may be used. */
  Peers by(Route route);
}
