// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;

/**
 * The members from which an operator lets one be recopied.
 *
 * @param host null for any
 * @param evenIfOdd whether the operator knows better than the comparison of the members
 */
public record ResyncSource(HostPort host, boolean evenIfOdd) {
  boolean names(Member member) {
    return host == null || host.equals(member.host());
  }
}
