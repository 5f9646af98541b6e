// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * What all clients share.
 *
 * @param random randomness of what clients decide
 * @param hosts where members may run
 * @param histories what clients did to each document, and the replies
 * @param reads checks majority reads and writes as soon as they are answered
 * @param once retryable writes
 * @param snapshots what transactions have seen and done
 * @param diaries what causally consistent sessions have seen
 * @param safest the write concern of writes that must never be lost
 * @param padding the most bytes of padding in a write that is not checked
 */
public record ClientWorld(
    Timeline timeline,
    SimNetwork network,
    RandomGenerator random,
    Coverage coverage,
    List<SimMember> hosts,
    Histories histories,
    MajorityReads reads,
    ExactlyOnce once,
    SnapshotIsolation snapshots,
    CausalConsistency diaries,
    Doc safest,
    int padding) {
  /** The host at that place. */
  SimMember host(int place) {
    return SimMember.at(hosts, place);
  }

  /** The number of the client at that place; clients have the places after the hosts. */
  int clientAt(int place) {
    return place - hosts.getLast().place() - 1;
  }

  /** Reads all documents of a member if it is at work, even in the middle of a write. */
  public void readNow(SimMember member) {
    member.answerNow(
        StrictWrites.READ_ALL,
        reply -> {
          if (Replies.isOk(reply)) {
            snapshots.shown(StrictWrites.seenIn(reply), false);
          }
        });
  }

  /** The id of a new session. */
  Doc newSession() {
    UUID id = new UUID(random.nextLong(), random.nextLong());
    return Json.parse(String.format(Locale.ROOT, "{id: {$uuid: '%s'}}", id));
  }
}
