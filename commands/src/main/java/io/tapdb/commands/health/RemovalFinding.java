// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.sync.MemberPoll;
import io.tapdb.replica.sync.OplogQuery;
import java.util.List;

/**
 * Tells a removed member how it gets back. It can be added as it is only if the set has its last
 * entry: after a forced configuration, it may hold committed writes that cannot be rolled back.
 */
public final class RemovalFinding {
  private static final String ADD = "rs.add(\"HOST:PORT\")  // this node, on the primary";
  private static final String EMPTY_IT =
      ". To use it again, stop it, copy its data directory if you may need those data, empty the"
          + " directory, start it, and only then add it";

  private RemovalFinding() {}

  /**
   * The finding.
   *
   * @param last the newest entry of this member
   * @param answers those of the members to an {@link OplogQuery} for that entry
   */
  public static Finding of(SetConfig config, OpTime last, List<MemberPoll.Answer> answers) {
    List<OplogQuery.Answer> logs =
        answers.stream()
            .filter(each -> each.reply() != null)
            .map(each -> OplogQuery.Answer.read(each.reply()))
            .toList();
    boolean fits =
        last.equals(OpTime.NULL) || logs.stream().anyMatch(log -> log.had().contains(last));
    String text =
        "this node is not listed in the configuration of its set; reads and writes are refused";
    if (!fits && logs.isEmpty()) {
      text += ". No member says whether its data still fit those of the set" + EMPTY_IT;
    } else if (!fits) {
      text +=
          ". No member that answers has its last write: its data have diverged from those of the"
              + " set, or are too old"
              + EMPTY_IT;
    }
    DocWriter facts = new DocWriter().put("configVersion", (long) config.version().version());
    return new Finding("removed", text, facts.build(), fits ? ADD : "");
  }
}
