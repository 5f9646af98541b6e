// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.sync.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The newest entry that satisfies a write concern, computed from what the members reported in one
 * term.
 *
 * <p>Only reports of that term count: what a member had before may have been rolled back since.
 *
 * @param config the current configuration
 * @param selfId this member, which has every write it made
 * @param committed the commit point
 * @param rows the last report of each member
 */
public record WriteConcernProgress(
    SetConfig config, int selfId, OpTime committed, List<Progress.Row> rows) {
  /** Higher than every entry. */
  private static final OpTime ALL = new OpTime(-1, Long.MAX_VALUE);

  /**
   * The part of a write concern that does not depend on the oplog position.
   *
   * @param ownDurable whether the write must be durable on this member
   * @param allDurable whether the write must be durable on each member that counts towards {@code
   *     w}
   * @param term the term in which it was written
   */
  public record Wanted(WriteConcern.Who who, boolean ownDurable, boolean allDurable, long term) {

    static Wanted of(WriteConcern concern, long term) {
      return new Wanted(
          concern.who(),
          concern.journaled(),
          concern.journaling() == WriteConcern.Journaling.YES,
          term);
    }
  }

  /** The last entry that satisfies this; every entry before it satisfies it as well. */
  public OpTime of(Wanted wanted) {
    return switch (wanted.who()) {
      case WriteConcern.Who.Majority majority -> majority(wanted);
      case WriteConcern.Who.Members members -> highest(positions(wanted), members.count());
      case WriteConcern.Who.Mode mode -> tagged(wanted, config.settings().modes().get(mode.name()));
      case WriteConcern.Who.Tags tags -> tagged(wanted, tags.counts());
    };
  }

  /**
   * The commit point, which implies durability on a majority. If neither the configuration nor the
   * write requires journaling, the last entry that a majority has applied.
   */
  private OpTime majority(Wanted wanted) {
    if (config.majorityJournals() || wanted.allDurable()) {
      return committed.term() == wanted.term() ? committed : OpTime.NULL;
    }
    Wanted shown = new Wanted(wanted.who(), false, false, wanted.term());
    List<OpTime> positions = new ArrayList<>();
    config.dataVoters().forEach(voter -> positions.add(position(shown, voter.id())));
    return highest(positions, config.writeMajority());
  }

  private List<OpTime> positions(Wanted wanted) {
    List<OpTime> positions = new ArrayList<>();
    for (Member member : config.members()) {
      if (!member.isArbiter()) {
        positions.add(position(wanted, member.id()));
      }
    }
    return positions;
  }

  /** The last entry that one member has, durable or applied as required. */
  OpTime position(Wanted wanted, int id) {
    boolean self = id == selfId;
    if (self && !wanted.ownDurable()) {
      return ALL;
    }
    for (Progress.Row row : rows) {
      if (row.memberId() == id && (self || row.term() == wanted.term())) {
        return self ? row.log().durable().opTime() : other(wanted, row.log());
      }
    }
    return OpTime.NULL;
  }

  private static OpTime other(Wanted wanted, LogPositions log) {
    Position applied = log.applied();
    boolean durableLast = wanted.allDurable() && applied.isAfter(log.durable());
    return durableLast ? log.durable().opTime() : applied.opTime();
  }

  /** The position that at least {@code count} of these members have reached. */
  private static OpTime highest(List<OpTime> positions, int count) {
    if (count > positions.size()) {
      return OpTime.NULL;
    }
    positions.sort(Collections.reverseOrder());
    return positions.get(count - 1);
  }

  /** The position that members with enough distinct values of each tag have reached. */
  private OpTime tagged(Wanted wanted, Map<String, Integer> counts) {
    if (counts == null) {
      return OpTime.NULL;
    }
    OpTime min = ALL;
    for (Map.Entry<String, Integer> tag : counts.entrySet()) {
      Map<String, OpTime> byValue = new HashMap<>();
      for (Member member : config.members()) {
        String value = member.tags().get(tag.getKey());
        if (value != null && !member.isArbiter()) {
          byValue.merge(value, position(wanted, member.id()), WriteConcernProgress::later);
        }
      }
      OpTime reached = highest(new ArrayList<>(byValue.values()), tag.getValue());
      min = reached.isAfter(min) ? min : reached;
    }
    return min;
  }

  private static OpTime later(OpTime one, OpTime other) {
    return one.isAfter(other) ? one : other;
  }
}
