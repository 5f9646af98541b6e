// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import io.tapdb.oplog.OpTime;
import java.util.Arrays;

/**
 * The part of a heartbeat's answer that is about lost disks. Versions before 0.10.0 neither send
 * nor read it.
 *
 * @param amnesia what the answering member may have forgotten
 * @param votesBy the entry with which it compares a candidate's last one, if the answer does not
 *     show that as its last; else {@link OpTime#NULL}
 * @param isRemoving whether it has removed a voter, by a configuration that no majority has yet
 * @param askerHad the newest committed entry that the asking member has reported to be on its disk
 */
public record DiskReport(Amnesia amnesia, OpTime votesBy, boolean isRemoving, OpTime askerHad) {
  public static final DiskReport NOTHING =
      new DiskReport(Amnesia.NONE, OpTime.NULL, false, OpTime.NULL);

  static DiskReport read(MessageFields fields) {
    String name = fields.text("amnesia", Amnesia.NONE.name());
    Amnesia amnesia =
        Arrays.stream(Amnesia.values())
            .filter(each -> each.name().equals(name))
            .findAny()
            .orElse(Amnesia.ASKING);
    return new DiskReport(
        amnesia, fields.opTime("votesBy"), fields.bool("removing"), fields.opTime("youHad"));
  }

  void write(MessageFields fields) {
    if (amnesia != Amnesia.NONE) {
      fields.put("amnesia", amnesia.name());
    }
    if (isRemoving) {
      fields.put("removing", true);
    }
    fields.putIfAny("votesBy", votesBy).putIfAny("youHad", askerHad);
  }
}
