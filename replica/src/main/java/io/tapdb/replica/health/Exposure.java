// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.ProcessFacts;
import java.util.Optional;

/**
 * A node that other machines can reach and that asks nobody for a login.
 *
 * @param addresses where it listens
 * @param remedy how to close it
 */
public record Exposure(String addresses, String remedy) {
  /** What that means. */
  public static final String TEXT =
      "Access control is off: everybody who can reach this node can read and change all data";

  /** The exposure of a node; empty if it has none. */
  public static Optional<Exposure> of(AccessSettings access, boolean inSet, ProcessFacts process) {
    if (access.isEnforced()) {
      return Optional.empty();
    }
    return process.publicAddresses().map(each -> new Exposure(each, remedy(access, inSet)));
  }

  private static String remedy(AccessSettings access, boolean inSet) {
    if (access.transitionToAuth()) {
      return "restart it without --transitionToAuth once all members and clients log in";
    }
    return (inSet ? "restart each member with --auth --keyFile FILE" : "restart it with --auth")
        + " and create a user, or listen on this machine only with --bind_ip 127.0.0.1";
  }

  /** The attributes of its warning. */
  public DocWriter attributes() {
    return new DocWriter().put("bindIp", addresses).put("remedy", remedy);
  }

  /** The exposure as {@code replSetHealth} lists it. */
  public Finding finding() {
    return new Finding("accessControlOff", toString(), attributes().build());
  }

  @Override
  public String toString() {
    return TEXT + ". It listens on " + addresses + "; " + remedy;
  }
}
