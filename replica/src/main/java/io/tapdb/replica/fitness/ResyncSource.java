// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;

/**
 * The members from which an operator lets one be recopied.
 *
 * @param host null for any
 * @param isForced whether the operator overrules a comparison, and lets majority writes wait
 */
public record ResyncSource(HostPort host, boolean isForced) {
  boolean names(Member member) {
    return host == null || host.equals(member.host());
  }
}
