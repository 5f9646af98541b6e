// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.election.config.HostPort;
import io.tapdb.server.port.RepeatedWarnings;
import java.util.function.Consumer;

/**
 * What all connections to other members share.
 *
 * @param names resolves their host names
 * @param naming adds this node's port to each call
 * @param guard how connections are protected
 * @param lost called with a member whose connection broke without a regular close
 */
record PeerContext(
    PeerThreads threads,
    Names names,
    Partition partition,
    Sender.Naming naming,
    Guard guard,
    Consumer<HostPort> lost) {
  /** The protection of connections, and where their failures are logged. */
  record Guard(MemberSecurity security, RepeatedWarnings warnings) {}

  MemberSecurity security() {
    return guard.security();
  }

  Packing packing() {
    return naming.packing();
  }

  RepeatedWarnings warnings() {
    return guard.warnings();
  }
}
