// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.health;

import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.life.model.Reply;
import io.tapdb.sim.life.model.RequestLoop;
import io.tapdb.sim.life.model.Workload;
import java.util.List;
import java.util.Optional;

/**
 * Checks {@link Guarantee#AVAILABILITY} with majority writes throughout each day.
 *
 * <p>As in TigerBeetle's liveness mode, the faults of a minority last, so the others cannot get out
 * of a deadlock by the luck of a restart.
 */
public final class AvailabilityChecker implements Workload {
  private static final long MAX_PAUSE_MILLIS = 3000;
  private static final long MAX_SAMPLE_MILLIS = 1000;
  private static final long MAX_OUTAGE_MILLIS = 120_000;

  /** An outage that begins so soon after a step of the operator is attributed to the advice. */
  private static final long EFFECT_MILLIS = 5000;

  private final Deployment deployment;
  private final Machines machines;
  private final Client client;
  private final Surveyor surveyor;
  private final Departures departures;
  private Optional<Day> today = Optional.empty();

  public AvailabilityChecker(Deployment deployment, Machines machines) {
    this.deployment = deployment;
    this.machines = machines;
    this.client = deployment.newClient();
    this.surveyor = new Surveyor(deployment, client);
    this.departures = new Departures(deployment, client, machines);
  }

  @Override
  public void start() {
    today = Optional.of(new Day(surveyor.survey().config()));
    today.get().loops.forEach(RequestLoop::start);
  }

  /** Keeps the operator from ending an outage before it is judged. */
  @Override
  public void probe() {
    Day day = today.orElseThrow();
    long begun = deployment.millis();
    deployment.runUntil(MAX_OUTAGE_MILLIS, () -> day.timer.since() > begun);
  }

  @Override
  public void stop() {
    today.orElseThrow().loops.forEach(RequestLoop::stop);
  }

  @Override
  public void verify() {
    Canary.requireWrite(client);
  }

  private final class Day {
    final List<RequestLoop> loops =
        List.of(
            new RequestLoop(
                deployment,
                MAX_SAMPLE_MILLIS,
                done -> {
                  sample();
                  done.run();
                }),
            new RequestLoop(deployment, MAX_PAUSE_MILLIS, this::write));
    final OutageTimer timer;
    private final ServiceConditions conditions;
    private int disturbances = deployment.operatorLog().disturbances();
    private boolean hasFailed;

    Day(Configuration config) {
      this.timer = new OutageTimer(config.electionTimeoutMillis(), deployment.millis());
      this.conditions = new ServiceConditions(config);
    }

    private void sample() {
      departures.sample();
      int before = disturbances;
      disturbances = deployment.operatorLog().disturbances();
      if (conditions.update(deployment.faults().lasting(), machines::isReady)
          || disturbances != before
          || deployment.faults().hasTransient()
          || deployment.operatorLog().isDisturbing()
          || !conditions.hold(machines::isRunning)) {
        timer.disturb(deployment.millis());
      } else if (conditions.hasLatentFault()) {
        timer.expectFailure();
      }
    }

    private void write(Runnable done) {
      long sent = deployment.millis();
      Canary.write(
          client,
          reply -> {
            if (reply.isOk()) {
              timer.succeed(sent, deployment.millis());
              deployment.reached(Feature.MAJORITY_WRITES);
            }
            if (reply.isOk() && !hasFailed) {
              done.run();
              return;
            }
            hasFailed = !reply.isOk();
            surveyor.survey(
                survey -> {
                  judge(sent, reply, survey);
                  done.run();
                });
          });
    }

    private void judge(long sent, Reply reply, Survey survey) {
      conditions.update(survey);
      sample();
      if (!timer.isOverdue(sent)) {
        return;
      }
      Optional<String> step =
          deployment
              .operatorLog()
              .stepNear(timer.since(), EFFECT_MILLIS)
              .filter(any -> timer.hasRecovered());
      throw deployment.broken(
          step.isPresent() ? Guarantee.ADVICE : Guarantee.AVAILABILITY,
          "a majority can serve%s, but no write has succeeded since %d ms%s; faults: %s; last write: %s; %s",
          timer.hasRecovered() ? " and has done so" : "",
          timer.since(),
          step.map(text -> ", after the advice " + text).orElse(""),
          deployment.faults().lasting(),
          reply,
          survey);
    }
  }
}
