// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.access;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.sim.member.SimMember;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Creates, changes and drops the user {@code guest} at any member that believes to be primary,
 * without waiting for the others, so that some changes are rolled back. Each change lets the guest
 * read one database that no change has named before.
 */
public final class GuestChanges {
  static final String GUEST = "guest";

  private static final String UNSAFE = "{w: 1}";

  private final List<SimMember> hosts;
  private final RandomGenerator random;
  private final BiConsumer<SimMember, Doc> send;
  private int changes;

  /**
   * Changes nothing yet.
   *
   * @param send sends a command to {@code admin} of a member, as a user that may change users
   */
  public GuestChanges(
      List<SimMember> hosts, RandomGenerator random, BiConsumer<SimMember, Doc> send) {
    this.hosts = hosts;
    this.random = random;
    this.send = send;
  }

  /**
   * Tries a change at a primary now and then, and always at one that is likely to be rolled back.
   */
  public void change() {
    for (SimMember host : hosts) {
      if (host.isRunning()
          && host.view().isWritable()
          && (random.nextInt(8) == 0 || isCutOff(host))) {
        send.accept(host, next());
      }
    }
  }

  /** Whether entries of more than a second are not committed. */
  private static boolean isCutOff(SimMember host) {
    return (host.applied().timestamp() >>> 32) - (host.committed().timestamp() >>> 32) > 1;
  }

  private Doc next() {
    String role = "{role: 'read', db: '" + ++changes + "'}";
    String rest = ": '" + GUEST + "', writeConcern: " + UNSAFE;
    return switch (random.nextInt(6)) {
      case 0 -> Json.parse("{dropUser" + rest + "}");
      case 1, 2 -> Logins.createUser(GUEST, role, UNSAFE);
      default -> Json.parse("{updateUser" + rest + ", roles: [" + role + "]}");
    };
  }
}
