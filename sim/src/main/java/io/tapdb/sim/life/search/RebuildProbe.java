// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.search;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.life.model.Workload;
import io.tapdb.sim.set.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a member which has lost its search files steps back, unless the set needs it for
 * writes.
 */
public final class RebuildProbe implements Workload {
  /** Longer than a former primary refuses to stand for election. */
  private static final long PATIENCE_MILLIS = 90_000;

  /** A played day with a full disk, and the ten minutes after it. */
  private static final long FULL_DISK_MILLIS = 900_000;

  private static final Doc SEARCH =
      Article.aggregate(SearchQuery.nearest(0, 0, 1).stage(), "local");
  private static final Doc WRITE =
      json("{update: 'articles', updates: [{q: {}, u: {$inc: {views: 1}}}], writeConcern: {w: 1}}");

  private final Deployment deployment;
  private final Machines machines;
  private final Client client;

  public RebuildProbe(Deployment deployment, Machines machines) {
    this.deployment = deployment;
    this.machines = machines;
    this.client = deployment.newClient();
  }

  @Override
  public void probe() {
    if (deployment.faults().kinds().contains(FaultKind.SEARCH_FILE_LOSS)
        && !deployment.poll(PATIENCE_MILLIS, () -> problem().isEmpty())) {
      Optional<String> problem = problem();
      if (problem.isPresent()) {
        throw deployment.broken(Guarantee.SEARCH, "%s", problem.get());
      }
    }
  }

  private Optional<String> problem() {
    RebuildSurvey survey = survey();
    survey.hosts().stream()
        .filter(host -> host.rebuilds() && host.isPrimary())
        .forEach(host -> requireNoTakeover(host.hello().host()));
    return survey.problem().or(() -> survey.isOtherwiseSound() ? tryWrite() : Optional.empty());
  }

  private RebuildSurvey survey() {
    List<RebuildSurvey.Host> hosts = new ArrayList<>();
    for (String host : client.hosts()) {
      Reply hello =
          machines.isRunning(host)
              ? client.call(host, "admin", json("{hello: 1}"))
              : new Reply(host, Doc.EMPTY);
      Reply search = hello.isOk() ? client.call(host, Article.DATABASE, SEARCH) : hello;
      hosts.add(
          new RebuildSurvey.Host(
              hello, search, machines.isReady(host), deployment.faults().of(host)));
    }
    return new RebuildSurvey(
        hosts,
        deployment
            .faults()
            .hasStruckSince(FaultKind.FULL_DISK, deployment.millis() - FULL_DISK_MILLIS));
  }

  /** Files are lost only while a node is down, so this primary was elected without them. */
  private void requireNoTakeover(String primary) {
    Reply status = client.call(primary, "admin", json("{replSetGetStatus: 1}"));
    if (status
        .get("electionCandidateMetrics.lastElectionReason")
        .sameBytes(Value.of("priorityTakeover"))) {
      throw deployment.broken(
          Guarantee.SEARCH, "%s has taken over while it rebuilds its search indexes", primary);
    }
  }

  private Optional<String> tryWrite() {
    Reply reply = client.call(Article.DATABASE, WRITE);
    return reply.isOk()
        ? Optional.empty()
        : Optional.of("a rebuild keeps the set from taking writes: " + reply);
  }
}
