// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.fault;

import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.InjectedFaults.Lasting;
import io.tapdb.sim.member.RottingStore.Rot;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.sim.set.SimSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Damages the data of members, which have to notice that by themselves. One undelayed founder
 * always keeps an intact copy of everything. Each fault returns whether it has struck.
 */
final class DataFaults {
  private static final List<Rot> ROTS =
      List.of(
          Rot.UNREAD,
          Rot.UNREAD,
          Rot.UNREAD,
          Rot.READS,
          Rot.FLUSHES,
          Rot.OPENING,
          Rot.MISSING_TABLE);

  private final Targets targets;
  private final SimSet set;
  private final RandomGenerator random;
  private final SilentCorruption corruption;
  private final SimMember withBadDisk;
  private final List<OplogDamage> oplogs = new ArrayList<>();

  DataFaults(Targets targets) {
    this.targets = targets;
    this.set = targets.set;
    this.random = targets.random;
    this.withBadDisk = targets.founders().get(random.nextInt(set.plan.members()));
    this.corruption = new SilentCorruption(targets);
  }

  /** Often strikes a second member too, as with disks of one batch. */
  boolean damageStores(SimMember host) {
    if (!mayStrike(host)) {
      return false;
    }
    Rot rot = ROTS.get(random.nextInt(ROTS.size()));
    damageStore(host, rot);
    if (random.nextBoolean()) {
      targets.candidates(FaultKind.STORE_DAMAGE).stream()
          .filter(this::mayStrike)
          .findFirst()
          .ifPresent(second -> damageStore(second, rot));
    }
    return true;
  }

  /** Damages the store on the one bad disk of the set, unless it has yet to heal. */
  void damageBadDisk() {
    if (!withBadDisk.store().isRotten() && mayStrike(withBadDisk)) {
      damageStore(withBadDisk, Rot.FLUSHES);
    }
  }

  private void damageStore(SimMember host, Rot rot) {
    host.store().rot(rot);
    if (random.nextInt(8) == 0) {
      host.store().spoilNextCopy();
    }
    if ((rot == Rot.OPENING || rot == Rot.MISSING_TABLE) && random.nextBoolean()) {
      set.injector.crash(host);
    }
    targets.deployment.log("rot: %s", rot);
    boolean isBenign = rot == Rot.UNREAD || rot == Rot.FLUSHES;
    Runnable repair = isBenign && random.nextBoolean() ? () -> replaceController(host) : () -> {};
    targets.record(
        new Lasting(
            FaultKind.STORE_DAMAGE,
            Targets.name(host),
            targets.deployment.millis(),
            () -> host.store().isRotten(),
            repair,
            isBenign));
  }

  /** The files were only read wrongly. The manual asks for a scrub after such a repair. */
  private void replaceController(SimMember host) {
    targets.deployment.log("the storage of %s is repaired", Targets.name(host));
    host.store().rot(Rot.NONE);
    targets
        .deployment
        .newClient()
        .send(Targets.name(host), "admin", Client.json("{scrub: 1}"), reply -> {});
  }

  /** A committed entry may be in only two oplogs, so one at a time loses entries that it needs. */
  boolean damageOplog(SimMember host) {
    if (!mayStrike(host) || !targets.founders().stream().allMatch(this::hasNeededEntries)) {
      return false;
    }
    Optional<OplogDamage> struck = OplogDamage.flipBit(host, random);
    if (struck.isEmpty()) {
      return false;
    }
    OplogDamage damage = struck.get();
    if (random.nextInt(damage.isBehindStore() ? 6 : 2) == 0) {
      set.injector.crash(host);
      if (!damage.isBehindStore() && random.nextBoolean()) {
        damage.cutFile();
      }
    }
    oplogs.add(damage);
    targets.deployment.log("damaged: %s", damage);
    targets.record(
        new Lasting(
            FaultKind.OPLOG_DAMAGE,
            Targets.name(host),
            targets.deployment.millis(),
            damage::isPresent,
            () -> {},
            damage.isBehindStore()));
    return true;
  }

  boolean corrupt(SimMember host) {
    return mayStrike(host) && corruption.plant(host);
  }

  /**
   * With a short oplog a single intact member might fall too far behind, so all others stay intact.
   */
  private boolean mayStrike(SimMember host) {
    List<SimMember> others =
        targets.founders().stream().filter(other -> !other.equals(host)).toList();
    return Targets.serves(host)
        && others.stream().anyMatch(this::hasEverything)
        && (!set.plan.shortLog() || others.stream().allMatch(this::isIntact));
  }

  private boolean hasEverything(SimMember host) {
    return Targets.serves(host)
        && isIntact(host)
        && host.view().self().orElseThrow().options().secondaryDelaySecs() == 0
        && set.holdsAllCommitted(host);
  }

  private boolean isIntact(SimMember host) {
    return !host.store().isRotten()
        && !targets.has(host, FaultKind.SILENT_CORRUPTION)
        && hasNeededEntries(host);
  }

  private boolean hasNeededEntries(SimMember host) {
    oplogs.removeIf(OplogDamage::isOvercome);
    return oplogs.stream().noneMatch(damage -> damage.host().equals(host));
  }
}
