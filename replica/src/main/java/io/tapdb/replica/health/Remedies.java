// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;

/**
 * The line to type for a finding: in the shell. Those for a terminal are {@code ProcessRemedies}.
 * What ends by itself has none, and none gives up acknowledged writes.
 */
public final class Remedies {
  private Remedies() {}

  /** The line for a finding; empty if there is none. */
  static String of(String problem, Doc facts) {
    return switch (problem) {
      case "notInitiated" -> "rs.initiate()";
      case "tooStale" -> admin("resync: 1") + "  // on this member";
      case "membersDiffer" ->
          facts.has("host")
              ? admin("resync: 1") + "  // on " + Printable.name(facts.get("host").string())
              : admin("resync: 1, from: \"HOST:PORT\", force: true")
                  + "  // on a member that is wrong";
      case "replicasMissing" ->
          facts.get("spares").int32() > 0 ? "" : "rs.add(\"HOST:PORT\")  // a new node";
      case "spareWaits" ->
          "rs.remove(" + Json.write(facts.get("host")) + ")  // only if it is lost for good";
      case "maintenance" -> admin("replSetMaintenance: false") + "  // on this member";
      case "frozen" -> admin("replSetFreeze: 0") + "  // on this member";
      case "fsyncLocked" -> admin("fsyncUnlock: 1") + "  // on this member";
      case "writesBlocked" ->
          admin(
                  "setUserWriteBlockMode: 1, global: false, reason: "
                      + Json.write(facts.get("reason")))
              + "  // on the primary";
      case "defaultWriteConcernUnmet" ->
          admin(
                  "setDefaultRWConcern: 1, defaultWriteConcern: {w: \"majority\"}, writeConcern: {w: 1}")
              + "  // on the primary";
      case "shortOfRoom" -> "db.COLLECTION.deleteMany(FILTER)  // or give the member more room";
      case "filesDamaged" ->
          switch (facts.get("healing").string()) {
            case "off", "tooOften" ->
                admin("setParameter: 1, maxHealingsPerDay: NUMBER") + "  // on this member";
            default -> "";
          };
      case "usersDamaged" -> admin("repairUsersAndRoles: 1");
      default -> "";
    };
  }

  /** Starts the link between clusters. */
  public static String startClusterLink() {
    return admin("startClusterReplication: 1");
  }

  /** Starts a mirror or a source. */
  public static String startLink(String target, String origin) {
    return admin(
        "startReplication: "
            + Json.write(Value.of(target))
            + ", from: "
            + Json.write(Value.of(origin)));
  }

  private static String admin(String fields) {
    return "db.adminCommand({" + fields + "})";
  }
}
