// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.sim.member.SimMember;
import java.util.LinkedHashSet;
import java.util.Set;

/** Lets a planted fault call a client in the middle of a commit. Each mutant has its own copy. */
public final class MidCommit {
  private static final Set<SimMember> MEMBERS = new LinkedHashSet<>();

  private MidCommit() {}

  static void watch(SimMember member) {
    MEMBERS.add(member);
  }

  /** A client reads all documents of the member that commits. */
  public static void read() {
    MEMBERS.forEach(SimMember::readIfAtWork);
  }
}
