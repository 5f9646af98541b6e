// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.election;

import io.tapdb.document.TapdbException;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.Event;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import io.tapdb.sim.invariant.ConfigsOnlyRise;
import io.tapdb.sim.invariant.OneLeaderPerTerm;
import io.tapdb.sim.invariant.OneVotePerTerm;
import io.tapdb.sim.net.NetworkFaultRates;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import io.tapdb.sim.time.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;

/** Minutes of elections among five members without data, on a faulty network. */
final class ElectionSimulation {
  static final String SET_NAME = "e";

  private static final int MEMBERS = 5;
  private static final long SECOND = 1_000_000;
  private static final ProcessRun WORLD = new ProcessRun(MEMBERS + 1, 1);

  private final RandomGenerator random;
  private final Trace trace = new Trace();
  private final Coverage coverage = new Coverage();
  private final Timeline timeline;
  private final List<VotingHost> hosts;
  private final SimNetwork network;
  private final OneVotePerTerm votes = new OneVotePerTerm();
  private final OneLeaderPerTerm leaders = new OneLeaderPerTerm(coverage);
  private final ConfigsOnlyRise configs = new ConfigsOnlyRise(coverage);

  ElectionSimulation(long seed) {
    this(seed, line -> {});
  }

  /** A run with a listener for the members' logs. */
  ElectionSimulation(long seed, Consumer<String> log) {
    random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    timeline = new Timeline(random, trace);
    hosts =
        IntStream.range(0, MEMBERS)
            .mapToObj(
                place ->
                    new VotingHost(
                        place,
                        timeline,
                        random,
                        event ->
                            log.accept(
                                timeline.millis()
                                    + " m"
                                    + place
                                    + " "
                                    + event.message()
                                    + " "
                                    + event.attributes())))
            .toList();
    network = new SimNetwork(timeline, random, coverage, votes);
    hosts.forEach(host -> host.join(network));
  }

  static SetConfig config() {
    List<Member> members = new ArrayList<>();
    for (int place = 0; place < MEMBERS; place++) {
      double priority = place == 0 ? 2 : 1;
      members.add(
          Member.of(
              place,
              new HostPort("m" + place, 27017),
              MemberOptions.ORDINARY.withPriority(priority)));
    }
    return SetConfig.of(SET_NAME, members).withVersion(new ConfigVersion(1, 0));
  }

  Coverage coverage() {
    return coverage;
  }

  String hash() {
    return trace.hash();
  }

  /** Injects faults for a while, then requires a primary. */
  void run(int seconds) {
    hosts.forEach(VotingHost::start);
    later(1, 5, this::inject);
    pass(seconds);
    network.faultRates(NetworkFaultRates.FAIR);
    network.healAll();
    hosts.stream().filter(host -> !host.isRunning()).forEach(VotingHost::start);
    for (int waited = 0; !isLed(); waited++) {
      if (waited > 60) {
        throw new AssertionError("no primary after a minute of peace");
      }
      pass(1);
    }
  }

  private boolean isLed() {
    return hosts.stream().anyMatch(host -> host.isRunning() && host.member().view().isWritable());
  }

  private void pass(int seconds) {
    long until = timeline.now() + seconds * SECOND;
    while (timeline.step(until)) {
      ProcessRun run = timeline.last();
      if (run.owner() < MEMBERS && hosts.get(run.owner()).isRunning()) {
        check(run.owner());
      }
    }
  }

  private void check(int place) {
    SetView view = hosts.get(place).member().view();
    List<String> problems = new ArrayList<>(leaders.look(place, view));
    problems.addAll(configs.look(place, view));
    problems.addAll(votes.problems());
    if (!problems.isEmpty()) {
      throw new AssertionError(timeline.millis() + " ms: " + problems.getFirst());
    }
  }

  private void later(int fromSeconds, int toSeconds, Runnable task) {
    timeline.after(random.nextLong(fromSeconds * SECOND, toSeconds * SECOND), WORLD, task);
  }

  private void inject() {
    VotingHost host = hosts.get(random.nextInt(MEMBERS));
    int place = random.nextInt(MEMBERS);
    switch (random.nextInt(8)) {
      case 0, 1 -> kill(host);
      case 2 -> pause(host);
      case 3 -> cut(place, true, true);
      case 4 -> cut(place, random.nextBoolean(), true);
      case 5 -> cut(place, true, false);
      case 6 ->
          network.faultRates(
              new NetworkFaultRates(0.2, 0.2, 0, 20_000, 0.2, random.nextLong(1000, 4_000_000)));
      default -> ask(host);
    }
    later(1, 8, this::inject);
  }

  private void kill(VotingHost host) {
    if (host.isRunning()) {
      host.kill();
      later(
          0,
          15,
          () -> {
            if (!host.isRunning()) {
              host.start();
            }
          });
    }
  }

  private void pause(VotingHost host) {
    if (host.isRunning() && !host.listener().paused()) {
      ProcessRun run = host.listener();
      run.pause();
      network.paused(run);
      later(1, 20, () -> timeline.resume(run));
    }
  }

  private void cut(int place, boolean incoming, boolean outgoing) {
    for (int other = 0; other < MEMBERS; other++) {
      if (other != place && incoming) {
        network.cut(other, place);
      }
      if (other != place && outgoing) {
        network.cut(place, other);
      }
    }
    later(1, 25, network::healAll);
  }

  private void ask(VotingHost host) {
    if (host.isRunning()) {
      boolean up = random.nextBoolean();
      host.member()
          .ask(
              token ->
                  up
                      ? new Event.StepUpAsked(token, random.nextBoolean())
                      : new Event.StepDownAsked(token, 5, 1, random.nextBoolean()),
              new AdminReply() {
                @Override
                public void done(String note) {
                  // as it may
                }

                @Override
                public void refused(TapdbException why) {
                  // as it may
                }
              });
    }
  }
}
