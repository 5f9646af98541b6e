// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.forming;

import io.tapdb.election.config.ConfigRules;
import io.tapdb.invariant.InvariantViolation;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Violation;
import io.tapdb.sim.set.SetSimulation;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * One run of nodes that have a list of members and no operator. They start in any order, and the
 * founder crashes or loses its disk before it is elected. Then disks are lost while the last sure
 * copy of the data is out of reach, and at last the list grows. After each part the faults end, and
 * all have to be voters of one set with the same log.
 */
public final class FormingSimulation {
  private static final int FAULTS = 20;
  private static final long FAULT_MILLIS = 2000;
  private static final long RECOVERY_MILLIS = 180_000;
  private static final long MAX_DELAY_MICROS = 2_400_000;

  private final FormingWorld world;
  private final List<SimMember> hosts;
  private final RandomGenerator random;

  private FormingSimulation(FormingWorld world) {
    this.world = world;
    this.hosts = world.hosts;
    this.random = world.random;
  }

  /**
   * Runs a seed and returns its summary; uses the seed, members, strategies and listener.
   *
   * @throws Violation when an invariant does not hold
   */
  public static String run(SetSimulation.Settings settings) {
    FormingWorld world = new FormingWorld(settings);
    int members = settings.members() > 0 ? settings.members() : world.random.nextInt(1, 6);
    try {
      world.add(members);
      FormingSimulation simulation = new FormingSimulation(world);
      simulation.formTheSet();
      simulation.loseDisks();
      simulation.grow();
    } catch (Violation violation) {
      throw violation;
    } catch (IOException | RuntimeException | InvariantViolation broken) {
      throw world.violation(broken.getClass().getSimpleName(), broken.toString(), broken);
    }
    return String.format(
        Locale.ROOT,
        "seed %d: %d members, then %d, %d s, %d events; trace %s",
        settings.seed(),
        members,
        world.hosts.size(),
        world.timeline.millis() / 1000,
        world.timeline.steps(),
        world.trace.hash());
  }

  /** The first part: the nodes found a set under faults, and its founder fails. */
  private void formTheSet() throws IOException {
    BooleanSupplier hasBegun = () -> hosts.stream().anyMatch(FormingSimulation::hasData);
    disturb(hosts, hasBegun);
    world.heal();
    await("nobody founds the set", hasBegun);
    crashOrWipeFounder(hosts.stream().filter(FormingSimulation::hasData).findFirst().orElseThrow());
    disturb(hosts, () -> false);
    world.heal();
    await("the set does not form", () -> areAllVotersWithOneLog() || isConfiguredWithoutData());
    if (isConfiguredWithoutData()) {
      // no member can go on, and their logs advise the operator to empty all directories
      hosts.forEach(world::wipe);
    }
    healAndAwaitOneSet();
  }

  /** Stops the founder before it is elected, while its configuration is slow to be installed. */
  private void crashOrWipeFounder(SimMember founder) throws IOException {
    for (SimMember host : hosts) {
      if (host != founder) {
        world.network.slow(host.place(), host.place(), random.nextLong(MAX_DELAY_MICROS));
      }
    }
    // up to half a second, and more often a short time
    long millis = random.nextLong(1L << random.nextInt(10));
    world.runUntil(millis, () -> founder.view().term() > 0);
    if (random.nextBoolean()) {
      world.wipe(founder);
    } else {
      world.crash(founder);
    }
    world.revive(founder);
  }

  /** The second part: one member keeps its data but is out of reach, while others lose theirs. */
  private void loseDisks() throws IOException {
    SimMember keeper = world.any(hosts);
    List<SimMember> others = hosts.stream().filter(host -> host != keeper).toList();
    if (others.isEmpty()) {
      return;
    }
    if (random.nextBoolean()) {
      world.crash(keeper);
    } else {
      world.isolate(keeper);
    }
    boolean wipesAll = random.nextBoolean();
    for (SimMember host : others) {
      if (wipesAll || random.nextBoolean()) {
        world.wipe(host);
      }
    }
    OpTime committed = keeper.log().durable();
    disturb(others, () -> false);
    healAndAwaitOneSet();
    if (!keeper.log().has(committed)) {
      throw world.violation("Durability", "the set has lost the entry " + committed, null);
    }
  }

  /** The third part: two more nodes are listed, and join under faults. */
  private void grow() throws IOException {
    world.add(2);
    disturb(hosts, () -> false);
    healAndAwaitOneSet();
  }

  /** Injects a series of random faults, which ends early if the condition holds. */
  private void disturb(List<SimMember> among, BooleanSupplier until) throws IOException {
    for (int i = 0; i < FAULTS && !until.getAsBoolean(); i++) {
      world.disturb(among);
      world.runUntil(random.nextLong(FAULT_MILLIS), until);
    }
  }

  private void healAndAwaitOneSet() throws IOException {
    world.heal();
    await("the set does not become whole", this::areAllVotersWithOneLog);
  }

  private void await(String otherwise, BooleanSupplier condition) {
    if (!world.runUntil(RECOVERY_MILLIS, condition)) {
      throw world.violation(
          "Liveness",
          otherwise + ": " + hosts.stream().map(host -> host.view().state()).toList(),
          null);
    }
  }

  private static boolean hasData(SimMember host) {
    return host.isRunning() && !host.log().isEmpty();
  }

  /** The founder has lost its disk after others had its configuration, and before any had more. */
  private boolean isConfiguredWithoutData() {
    return hosts.stream().allMatch(host -> host.view().config().isPresent() && !hasData(host));
  }

  private boolean areAllVotersWithOneLog() {
    SimMember primary =
        hosts.stream().filter(host -> host.view().isWritable()).findFirst().orElse(null);
    return primary != null
        && hosts.stream()
            .allMatch(
                host ->
                    host.view().isReadable()
                        && host.view().term() == primary.view().term()
                        && host.log().durable().equals(primary.log().last()))
        && primary.view().config().orElseThrow().voterCount()
            == Math.min(hosts.size(), ConfigRules.MAX_VOTERS);
  }
}
