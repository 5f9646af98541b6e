// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;

/**
 * The progress report of a follower to its sync source, sent when more is durable or applied, and
 * periodically as a keepalive.
 *
 * @param received the last entry that it has received
 * @param rows the progress of this member and of those that replicate from it. Their rounds stand
 *     at the end of the message, where versions before 0.7.0 neither send nor read them.
 */
record FollowerReport(OpTime received, List<Progress.Row> rows) {
  /** The size of a row without the host name and the round. */
  private static final int ROW_BYTES = 2 * Integer.BYTES + Long.BYTES + WireWriter.POSITIONS_BYTES;

  /**
   * Whether a request may be waiting for the difference to the last report: more is durable or
   * applied, or a term, a round or a host has changed. Received entries alone do not matter.
   *
   * @param withApplied false if applied entries do not matter either
   */
  boolean hasNews(FollowerReport before, boolean withApplied) {
    if (before == null || rows.size() != before.rows.size()) {
      return true;
    }
    for (int i = 0; i < rows.size(); i++) {
      Progress.Row now = rows.get(i);
      Progress.Row then = before.rows.get(i);
      boolean same =
          now.memberId() == then.memberId()
              && now.host().equals(then.host())
              && now.term() == then.term()
              && now.round() == then.round()
              && now.log().durable().equals(then.log().durable())
              && (!withApplied || now.log().applied().equals(then.log().applied()));
      if (!same) {
        return true;
      }
    }
    return false;
  }

  byte[] encode() {
    int bytes = WireWriter.OP_TIME_BYTES + Integer.BYTES + rows.size() * (ROW_BYTES + Long.BYTES);
    List<byte[]> hosts = rows.stream().map(row -> WireWriter.utf8(row.host())).toList();
    for (byte[] host : hosts) {
      bytes += host.length;
    }
    WireWriter to = new WireWriter(bytes).put(received).put(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      Progress.Row row = rows.get(i);
      to.put(row.memberId()).put(hosts.get(i)).put(row.term()).put(row.log());
    }
    rows.forEach(row -> to.put(row.round()));
    return to.message();
  }

  static FollowerReport decode(byte[] message) throws WireReader.WireFault {
    WireReader from = new WireReader(message);
    OpTime received = from.opTime();
    int count = from.count(ROW_BYTES);
    List<Progress.Row> rows = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int memberId = from.int32();
      String host = from.text();
      long term = from.int64();
      rows.add(new Progress.Row(memberId, host, from.positions(), term));
    }
    if (from.hasMore()) {
      for (int i = 0; i < count; i++) {
        Progress.Row row = rows.get(i);
        rows.set(
            i, new Progress.Row(row.memberId(), row.host(), row.log(), row.term(), from.int64()));
      }
    }
    return new FollowerReport(received, rows);
  }
}
