// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.sync.Progress.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The latest report of each other member. Reports come directly or through a chain of secondaries,
 * so in any order. Guarded by the lock of {@link Progress}.
 */
final class MemberReports {
  private final Map<Integer, Row> rows = new TreeMap<>();
  private final Map<Integer, String> hosts = new HashMap<>();
  private int selfId = -1;

  /** Drops the reports of members that this configuration does not list. */
  void configure(SetConfig config, int newSelfId) {
    selfId = newSelfId;
    hosts.clear();
    config.members().forEach(member -> hosts.put(member.id(), member.host().toString()));
    rows.values().removeIf(row -> !isOfAnother(row));
  }

  /** Returns whether it has moved the member's oplog or term. */
  boolean add(Row row) {
    if (!isOfAnother(row)) {
      return false;
    }
    Row before = rows.get(row.memberId());
    Row now = rows.merge(row.memberId(), row, MemberReports::later);
    return before == null || before.term() != now.term() || !before.log().equals(now.log());
  }

  /** Null if that member has reported nothing. */
  Row get(int memberId) {
    return rows.get(memberId);
  }

  /** In order of the members' ids. */
  List<Row> all() {
    return List.copyOf(rows.values());
  }

  Map<Integer, Row> copy() {
    return new TreeMap<>(rows);
  }

  /** Empty for a member that the configuration does not list. */
  String hostOf(int memberId) {
    return hosts.getOrDefault(memberId, "");
  }

  /** Whether a report comes from another current member, and not from one that was replaced. */
  private boolean isOfAnother(Row row) {
    return row.memberId() != selfId && row.host().equals(hosts.get(row.memberId()));
  }

  /**
   * The later of two reports. Within one term the entries that count are never truncated; in a
   * later term they may have been.
   */
  private static Row later(Row before, Row after) {
    if (before.term() != after.term()) {
      return before.term() > after.term() ? before : after;
    }
    // a member can go back to an earlier version within a term
    long round =
        after.round() == Row.NO_ROUNDS ? Row.NO_ROUNDS : Math.max(before.round(), after.round());
    return new Row(
        after.memberId(), after.host(), before.log().later(after.log()), after.term(), round);
  }
}
