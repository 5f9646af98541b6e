// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.io.IOException;
import java.util.List;

/**
 * What the small files of a member say about it before its data are opened.
 *
 * @param member whether the node is started as a member of a set
 * @param dataMembers the number of data-bearing members in its configuration, 0 if it has none
 * @param listed whether the configuration contained this node
 * @param arbiter whether it is listed as an arbiter
 * @param delaySecs the configured delay ({@code secondaryDelaySecs})
 * @param copying the state of an unfinished initial sync, or null
 */
public record StartupFacts(
    boolean member,
    int dataMembers,
    boolean listed,
    boolean arbiter,
    long delaySecs,
    SyncMarker copying) {
  /** A node that has never been in a set. */
  public static final StartupFacts NONE = new StartupFacts(false, 0, false, false, 0, null);

  static StartupFacts read(MemberFiles files, boolean member) throws IOException {
    Doc config = files.config();
    int place = config == null ? -1 : files.placeIn(config);
    List<Doc> members =
        config != null && config.get("members").isArray()
            ? config.get("members").doc().documents()
            : List.of();
    return new StartupFacts(
        member,
        (int) members.stream().filter(each -> !isArbiter(each)).count(),
        place >= 0,
        place >= 0 && place < members.size() && isArbiter(members.get(place)),
        files.delaySecs(),
        files.sync());
  }

  private static boolean isArbiter(Doc member) {
    return member.get("arbiterOnly").sameBytes(Value.TRUE);
  }

  /**
   * Whether every durable entry is stable, because no other member can have another history. A
   * member that was removed from its set does not qualify, even if its configuration lists only one
   * other.
   */
  boolean isDurableStable() {
    return (dataMembers == 1 && listed) || (dataMembers == 0 && !member);
  }

  /** Whether a delayed member must not apply the entry yet. */
  boolean isDelayed(byte[] entry, long nowMillis) {
    if (delaySecs == 0) {
      return false;
    }
    Value wall = new Doc(entry).get("wall");
    return wall.type() == BsonTypes.DATE && wall.int64() > nowMillis - delaySecs * 1000;
  }

  /** Whether files that cannot be opened can be replaced without an operator. */
  boolean canHeal() {
    return member && (hasOtherDataMembers() || arbiter);
  }

  /** Whether the data can be copied from another member. */
  boolean hasOtherDataMembers() {
    return dataMembers > 1;
  }
}
