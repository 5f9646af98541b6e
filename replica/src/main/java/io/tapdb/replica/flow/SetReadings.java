// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.flow;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.Position;
import io.tapdb.election.view.MemberView;
import io.tapdb.flowcontrol.Reading;
import io.tapdb.flowcontrol.Reading.Members;
import io.tapdb.flowcontrol.Reading.Place;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the state of the set for flow control: how far each member is, and when it last advanced.
 * Not thread-safe.
 */
final class SetReadings {
  /** So long ago that a member that last advanced then does not count as advancing. */
  private static final long LONG_AGO_MILLIS = 24L * 3600 * 1000;

  /** Represents the commit point among the member ids. */
  private static final int COMMITTED = -1;

  /**
   * The last observation of a position.
   *
   * @param wholeAtMillis when it was last seen at the end of the oplog; 0 for never
   */
  private record Seen(Position at, long movedAtMillis, long wholeAtMillis) {}

  private final Membership member;
  private final Map<Integer, Seen> seen = new HashMap<>();

  /** The end of the oplog when this node last did not lead, and so did not watch the others. */
  private Seen followed = new Seen(Position.NONE, 0, 0);

  SetReadings(Membership member) {
    this.member = member;
  }

  /**
   * The current state of the set.
   *
   * @param leads whether this node leads, so that it knows the progress of the others
   * @param effective whether writes may be throttled at all
   * @param ticketsTaken since the previous reading
   */
  Reading take(long nowMillis, boolean leads, boolean effective, long ticketsTaken) {
    Progress progress = member.progress();
    SetView view = member.view();
    Position own = progress.own().applied();
    Position committed = progress.committed();
    Optional<SetConfig> config = view.config();
    List<Reading.Progress> rows = new ArrayList<>();
    if (leads && config.isPresent()) {
      Map<Integer, Position> counted = counted(progress);
      for (Member listed : config.get().members()) {
        boolean self = listed.id() == view.core().selfId();
        Position applied = self ? own : counted.getOrDefault(listed.id(), Position.NONE);
        boolean up = self || view.core().member(listed.id()).map(MemberView::isUp).orElse(false);
        Seen now = look(listed.id(), applied, own, nowMillis);
        rows.add(
            new Reading.Progress(
                listed.id(),
                listed.isDataVoter(),
                place(now, own, nowMillis),
                up ? now.movedAtMillis() : nowMillis - LONG_AGO_MILLIS));
      }
      seen.keySet().removeIf(id -> id != COMMITTED && config.get().byId(id).isEmpty());
    } else {
      seen.keySet().removeIf(id -> id != COMMITTED);
      followed = new Seen(own, nowMillis, nowMillis);
    }
    int needed = config.map(SetConfig::writeMajority).orElse(0);
    return new Reading(
        nowMillis,
        effective,
        new Place(own.opTime().timestamp(), own.wallMillis()),
        place(look(COMMITTED, committed, own, nowMillis), own, nowMillis),
        new Members(rows, needed),
        ticketsTaken);
  }

  /** The positions that count towards the commit point; others may belong to a diverged oplog. */
  private static Map<Integer, Position> counted(Progress progress) {
    Map<Integer, Position> counted = new HashMap<>();
    for (Progress.Row row : progress.counted()) {
      counted.put(row.memberId(), row.log().applied());
    }
    return counted;
  }

  private Seen look(int id, Position at, Position own, long nowMillis) {
    Seen before = seen.get(id);
    boolean whole = !own.isAfter(at);
    boolean moved = before == null || whole || at.isAfter(before.at());
    long wasWhole =
        Math.max(
            before == null ? 0 : before.wholeAtMillis(),
            followed.at().isAfter(at) ? 0 : followed.wholeAtMillis());
    Seen now =
        new Seen(at, moved ? nowMillis : before.movedAtMillis(), whole ? nowMillis : wasWhole);
    seen.put(id, now);
    return now;
  }

  /**
   * The position with a wall clock time that is suitable for computing the lag. After an idle
   * period consecutive entries lie far apart in time, but a member never lags by more than the time
   * since it was last seen to have everything. One that has not reported yet lags by the time that
   * it has been waited for.
   */
  private static Place place(Seen seen, Position own, long nowMillis) {
    boolean unknown = seen.at().wallMillis() == 0;
    long behind = nowMillis - (unknown ? seen.movedAtMillis() : seen.wholeAtMillis());
    long wall = Math.max(seen.at().wallMillis(), own.wallMillis() - behind);
    return new Place(seen.at().opTime().timestamp(), Math.min(wall, own.wallMillis()));
  }
}
