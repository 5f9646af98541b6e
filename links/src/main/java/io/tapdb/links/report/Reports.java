// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.report;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.Spares;
import io.tapdb.links.run.Links;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.sync.MemberPoll;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes the replies of {@code replicationReport}. The data must be open. */
public final class Reports {
  private static final long TIMEOUT_MILLIS = 2000;

  /** How a member of an earlier version refuses a request for a part of the collections. */
  private static final String UNKNOWN_FIELD = "is an unknown field";

  private final Membership member;
  private final Workers workers;
  private final NodeClock clock;
  private final MemberReport own;
  private final Peers peers;
  private final LocalCollections localCollections = new LocalCollections();

  public Reports(
      MemberReport own, Membership member, Workers workers, NodeClock clock, Peers peers) {
    this.member = member;
    this.workers = workers;
    this.clock = clock;
    this.own = own;
    this.peers = peers;
  }

  /**
   * Adds links that are run elsewhere than by {@link Links}.
   *
   * @param rows each with at least {@code kind}, {@code target}, {@code origin} and {@code state}
   */
  public void addLinks(Supplier<List<Doc>> rows) {
    own.addLinks(rows);
  }

  /** The part of this member. */
  public DocWriter ofMember(ReportScope scope) {
    return own.of(scope);
  }

  /**
   * Asks the other members, and merges their parts with that of this one.
   *
   * @param done called on a worker
   */
  public void ofSet(ReportScope scope, boolean withGraph, Consumer<Doc> done) {
    Doc mine = own.of(scope).build();
    ask(
        scope,
        answers -> workers.execute(() -> done.accept(merged(mine, answers, scope, withGraph))));
  }

  private void ask(ReportScope scope, Consumer<List<MemberPoll.Answer>> done) {
    MemberPoll.ask(
        peers,
        member.view(),
        scope.request(),
        TIMEOUT_MILLIS,
        answers -> {
          boolean hasOlder =
              answers.stream().anyMatch(each -> each.error().contains(UNKNOWN_FIELD));
          if (hasOlder && !scope.equals(scope.whole())) {
            ask(scope.whole(), done);
          } else {
            done.accept(answers);
          }
        });
  }

  private Doc merged(
      Doc mine, List<MemberPoll.Answer> answers, ReportScope scope, boolean withGraph) {
    List<Doc> parts = new ArrayList<>(List.of(mine));
    answers.stream().map(MemberPoll.Answer::reply).filter(Objects::nonNull).forEach(parts::add);
    SetReport set = new SetReport(parts, spares(), scope);
    List<Doc> collections = set.collections();
    List<Doc> links = set.links();
    DocWriter rest = new DocWriter().openArray("unreachable");
    Set<String> silent = new HashSet<>();
    for (MemberPoll.Answer answer : answers) {
      if (answer.reply() == null) {
        silent.add(answer.host());
        rest.addOpen().put("host", answer.host()).put("error", answer.error()).close();
      }
    }
    rest.close().openArray("absent");
    if (scope.only() == null) {
      localCollections.absentFrom(parts, silent, clock.millis()).forEach(rest::add);
    }
    rest.close().put("dot", withGraph ? Value.of(LinkGraph.of(collections, links)) : Value.MISSING);
    long room = ReportScope.MAX_BYTES - rest.size() - MemberReport.bytesOf(links);
    SetReport.Page page = set.page(collections, room);
    return new DocWriter(4096)
        .putDocs("collections", page.collections())
        .putDocs("links", links)
        .putDocs("readers", page.readers())
        .copyAll(rest.build())
        .put(ReportScope.NEXT, page.next().map(Value::of).orElse(Value.MISSING))
        .build();
  }

  private List<String> spares() {
    return member.view().config().map(Spares::of).orElse(List.of()).stream()
        .map(spare -> spare.host().toString())
        .toList();
  }
}
