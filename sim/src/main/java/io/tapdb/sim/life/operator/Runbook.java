// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.operator;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Json;
import io.tapdb.sim.life.health.AdviceRules;
import io.tapdb.sim.life.health.Canary;
import io.tapdb.sim.life.health.Configuration;
import io.tapdb.sim.life.health.Finding;
import io.tapdb.sim.life.health.Survey;
import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.InjectedFaults;
import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.set.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Does what a finding advises, as its command, its text or the manual's table for it says. */
final class Runbook {
  private static final String RESYNC = "{resync: 1}";
  private static final String FORCED_RESYNC = "{resync: 1, from: 'HOST:PORT', force: true}";
  private static final String SCRUB = "{scrub: 1}";
  private static final long MOST_HEALINGS = 1000;
  private static final long HANDOVER_MILLIS = 10_000;
  private static final long COPY_MILLIS = 120_000;
  private static final int MAX_LOOKS_AT_PASS = 40;

  private final Deployment deployment;
  private final InjectedFaults faults;
  private final Client client;
  private final Machines machines;
  private final Reconfigurations reconfigurations;
  private final RandomGenerator random;

  /** What {@code maxHealingsPerDay} was on the members where it is raised. */
  private final Map<String, Long> healingLimits = new TreeMap<>();

  private int looksAtRunningPass;

  /** How far the repair of an incident has come. */
  enum Stage {
    /** The operator can send commands, but has no access to the machines yet. */
    COMMANDS_ONLY,
    REPAIRING,
    /** The machines have been sound for so long that waiting has not helped. */
    LAST_RESORT
  }

  Runbook(Deployment deployment, Client client, Machines machines) {
    this.deployment = deployment;
    this.faults = deployment.faults();
    this.client = client;
    this.machines = machines;
    this.reconfigurations = new Reconfigurations(deployment, client, machines);
    this.random = deployment.newRandom();
  }

  void follow(Finding finding, Survey survey, Stage stage) {
    Configuration config = survey.config();
    switch (finding.problem()) {
      case "filesDamaged" -> followHealing(finding, config, stage);
      case "membersDiffer" -> resolveDifference(finding, survey);
      case "tooStale" -> resync(finding.subject(), command(finding), config);
      case "memberBehind" -> resolveLag(finding, config, stage);
      case "frozen", "maintenance", "linkStopped" -> run(finding.commandHost(), command(finding));
      case "memberDown",
          "memberUnreachable",
          "takesNoConnections",
          "noPrimaryNoMajority",
          "commitPointHeld",
          "diskFull",
          "memberDiskFull",
          "diskStalled" ->
          repairNamed(finding, stage);
      default -> {
        // it ends by itself, or with another finding
      }
    }
  }

  private void followHealing(Finding finding, Configuration config, Stage stage) {
    String host = finding.subject();
    switch (finding.healing()) {
      case "off", "tooOften" -> raiseHealingLimit(finding, stage);
      case "notNeeded" -> resync(host, RESYNC, config);
      case "copying", "flushing", "none" -> {}
      default -> {
        repairNamed(finding, stage);
        followText(finding, config, stage);
      }
    }
  }

  /** Takes one of the steps that the text offers. */
  private void followText(Finding finding, Configuration config, Stage stage) {
    String host = finding.subject();
    String text = finding.text();
    String spare = client.hosts().getLast();
    boolean hasSpare = !config.hosts().contains(spare);
    if (text.contains("run scrub")) {
      run(host, SCRUB);
    } else if (text.contains("restart it") && stage == Stage.LAST_RESORT) {
      record("restart " + host);
      deployment.operatorLog().disturb(() -> machines.stop(host));
      machines.start(host);
    } else if (text.contains("run resync") && random.nextInt(4) > 0) {
      resync(host, RESYNC, config);
    } else if (text.matches(".*(add|by) a member.*") && hasSpare && random.nextBoolean()) {
      record("add " + spare);
      reconfigurations.add(spare);
    } else if (text.contains("replace an arbiter") && !hasSpare) {
      record("remove an arbiter");
      anyOf(config.hosts(member -> !member.hasData())).ifPresent(reconfigurations::remove);
    } else if (text.contains("a priority above 0")) {
      raisePriority(config);
    }
  }

  /**
   * A delayed member waits for the date of each entry, which a wrong clock may have put far ahead.
   */
  private void resolveLag(Finding finding, Configuration config, Stage stage) {
    repairNamed(finding, stage);
    if (stage == Stage.LAST_RESORT
        && faults.maxClockErrorMillis() > COPY_MILLIS
        && config.hosts(Configuration.Member::isDelayed).contains(finding.subject())) {
      resync(finding.subject(), RESYNC, config);
    }
  }

  private void repairNamed(Finding finding, Stage stage) {
    if (stage != Stage.COMMANDS_ONLY) {
      deployment.reached(Feature.ADVICE);
      faults.repair(fault -> finding.names(fault.host()));
      client.hosts().stream().filter(finding::names).forEach(machines::start);
    }
  }

  private void raiseHealingLimit(Finding finding, Stage stage) {
    String host = finding.commandHost();
    Reply reply = run(host, command(finding).replace("NUMBER", String.valueOf(MOST_HEALINGS)));
    if (reply.isOk()) {
      healingLimits.putIfAbsent(host, reply.number("was"));
    } else if (reply.isFailedLogin() && stage == Stage.LAST_RESORT) {
      record("restart " + host + " with a higher limit");
      deployment
          .operatorLog()
          .disturb(
              () ->
                  healingLimits.putIfAbsent(
                      host, machines.restartWithHealingLimit(host, MOST_HEALINGS)));
    }
  }

  /** Takes back the parameters that were changed for an incident. */
  void resetParameters() {
    healingLimits.forEach(
        (host, limit) ->
            client.call(host, "admin", json("{setParameter: 1, maxHealingsPerDay: %d}", limit)));
    healingLimits.clear();
  }

  /** The injected faults stand in for the judgement of an operator who reads the documents. */
  private void resolveDifference(Finding finding, Survey survey) {
    Configuration config = survey.config();
    List<String> wrong = config.hosts(member -> isCorrupt(member.host()));
    boolean namesOne = finding.fields().has("host");
    if (namesOne && wrong.contains(finding.subject())) {
      resync(finding.subject(), command(finding), config);
    } else {
      String command = namesOne ? FORCED_RESYNC : command(finding);
      anyOf(wrong).ifPresent(host -> resyncFromRightMember(host, command, config));
    }
    compare(survey);
  }

  private boolean isCorrupt(String host) {
    return faults.of(host).contains(FaultKind.SILENT_CORRUPTION);
  }

  private void resyncFromRightMember(String host, String command, Configuration config) {
    anyOf(config.hosts(member -> member.hasData() && !isCorrupt(member.host())))
        .ifPresent(source -> resync(host, command.replace("HOST:PORT", source), config));
  }

  /** Looks for the damage of a member that no finding mentions. */
  void search(InjectedFaults.Lasting fault, Survey survey) {
    Configuration config = survey.config();
    String host = fault.host();
    if (fault.kind() != FaultKind.SILENT_CORRUPTION) {
      run(host, SCRUB);
    } else if (config.hosts(Configuration.Member::isDelayed).contains(host)) {
      // comparisons leave it out
      resyncFromRightMember(host, FORCED_RESYNC, config);
    } else {
      compare(survey);
    }
  }

  /** Begins again a pass that does not end: a primary resumes none in its first ten minutes. */
  private void compare(Survey survey) {
    survey
        .primary()
        .filter(
            report ->
                report.get("comparison.running").isMissing()
                    || ++looksAtRunningPass > MAX_LOOKS_AT_PASS)
        .ifPresent(
            report -> {
              looksAtRunningPass = 0;
              run(report.host(), "{replSetCompare: 1}");
            });
  }

  /** Runs a {@code resync}, judges whether the member may accept it, and waits for the copy. */
  void resync(String host, String command, Configuration config) {
    boolean isForced = command.contains("force");
    boolean isServing = !isForced && Canary.write(client).isOk() && machines.isReady(host);
    Optional<String> objection = AdviceRules.objectionToResync(config, host, faults::of, isServing);
    Reply reply = run(host, command);
    if (reply.isOk() && objection.isPresent()) {
      throw deployment.broken(
          Guarantee.ADVICE, "%s accepts resync, although %s", host, objection.get());
    }
    if (reply.isOk() && (isForced || !config.canCommitWith(other -> !other.equals(host)))) {
      deployment.operatorLog().disturb(() -> awaitCopy(host));
    } else if (reply.isOk()) {
      awaitCopy(host);
    } else if (!isForced
        && reply.get("errmsg").toString().contains("If you know that a member is right")) {
      resyncFromRightMember(host, FORCED_RESYNC, config);
    } else if (config.hosts(Configuration.Member::isElectable).equals(List.of(host))) {
      raisePriority(config);
    }
  }

  /** The manual asks to recopy one member at a time. */
  private void awaitCopy(String host) {
    deployment.poll(HANDOVER_MILLIS, () -> !isReadable(host));
    deployment.poll(COPY_MILLIS, () -> isReadable(host));
  }

  private boolean isReadable(String host) {
    Reply hello = client.call(host, "admin", json("{hello: 1}"));
    return hello.isTrue("isWritablePrimary") || hello.isTrue("secondary");
  }

  private void raisePriority(Configuration config) {
    record("raise a priority");
    anyOf(config.hosts(member -> member.isDataVoter() && !member.isElectable()))
        .ifPresent(other -> reconfigurations.setPriority(other, 1, /* hidden= */ false));
  }

  private String command(Finding finding) {
    return finding
        .adminCommand()
        .orElseThrow(() -> deployment.broken(Guarantee.ADVICE, "no command mends %s", finding));
  }

  private Reply run(String host, String command) {
    record(command + " on " + host);
    Reply reply = client.call(host, "admin", Json.parse(command));
    deployment.log("the operator reads %s", reply);
    return reply;
  }

  private void record(String step) {
    deployment.log("the operator follows advice: %s", step);
    deployment.operatorLog().record(step, deployment.millis());
    deployment.reached(Feature.ADVICE);
  }

  private Optional<String> anyOf(List<String> hosts) {
    return hosts.isEmpty()
        ? Optional.empty()
        : Optional.of(hosts.get(random.nextInt(hosts.size())));
  }
}
