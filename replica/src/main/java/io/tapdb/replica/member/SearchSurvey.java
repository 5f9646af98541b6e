// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.searchindex.IndexGap;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.MemberPoll;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Asks the other members whether they have the search indexes that this one lacks. Thread-safe. */
public final class SearchSurvey {
  /** The command that asks for the states of the indexes of a collection. */
  public static final String COMMAND = "_searchIndexStates";

  private static final long CALL_MILLIS = 2000;
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Peers peers;
  private final NodeClock clock;

  /** By host, and then by the id of the index. */
  private final Map<String, Map<String, Boolean>> answers = new HashMap<>();

  private int unanswered;
  private long nextAt;

  public SearchSurvey(Peers peers, NodeClock clock) {
    this.peers = peers;
    this.clock = clock;
    this.nextAt = clock.nanos();
  }

  /** Forgets the indexes that are no longer lacking, and asks about the others if that is due. */
  void follow(SetView view, List<IndexGap> gaps) {
    for (Map.Entry<Namespace, List<String>> ids : due(gaps).entrySet()) {
      Doc question = new DocWriter().put(COMMAND, ids.getKey().toString()).build();
      MemberPoll.ask(peers, view, question, CALL_MILLIS, all -> note(ids.getValue(), all));
    }
  }

  private synchronized Map<Namespace, List<String>> due(List<IndexGap> gaps) {
    List<String> lacking = gaps.stream().map(IndexGap::id).toList();
    answers.values().forEach(known -> known.keySet().retainAll(lacking));
    Map<Namespace, List<String>> due = new LinkedHashMap<>();
    if (unanswered == 0 && clock.nanos() - nextAt >= 0) {
      gaps.forEach(
          gap -> due.computeIfAbsent(gap.collection(), any -> new ArrayList<>()).add(gap.id()));
      unanswered = due.size();
    }
    return due;
  }

  private synchronized void note(List<String> ids, List<MemberPoll.Answer> all) {
    for (MemberPoll.Answer answer : all) {
      if (answer.reply() != null) {
        Map<String, Boolean> known = answers.computeIfAbsent(answer.host(), any -> new HashMap<>());
        ids.forEach(id -> known.put(id, isQueryable(answer.reply().get(id))));
      }
    }
    unanswered--;
    nextAt = clock.nanos() + PAUSE_NANOS;
  }

  private static boolean isQueryable(Value detail) {
    return detail.isDocument() && detail.doc().get("queryable").sameBytes(Value.TRUE);
  }

  /** Whether a member can search each index, by its id, as it has last said. */
  synchronized Map<String, Boolean> of(String host) {
    return Map.copyOf(answers.getOrDefault(host, Map.of()));
  }
}
