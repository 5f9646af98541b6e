// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.fault;

import io.tapdb.sim.life.model.Machines;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.Firewall;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.set.FaultKind;
import io.tapdb.sim.set.SimSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** Lasting faults that an operator can repair. Each returns whether it has struck. */
final class MachineFaults {
  private static final long MAX_THROTTLE_MILLIS = 4000;

  private final Targets targets;
  private final SimSet set;
  private final SimNetwork network;
  private final RandomGenerator random;

  /** A link that two partitions have cut is here twice. */
  private final List<Link> disconnected = new ArrayList<>();

  private record Link(int from, int to) {}

  MachineFaults(Targets targets, SimNetwork network) {
    this.targets = targets;
    this.set = targets.set;
    this.network = network;
    this.random = targets.random;
  }

  /** At times takes a majority with it, as the loss of a zone does. */
  boolean kill(SimMember host) {
    keepOff(host);
    if (random.nextInt(6) == 0) {
      targets.candidates(FaultKind.DEAD_HOST).stream()
          .limit(set.plan.members() / 2)
          .forEach(this::keepOff);
    }
    return true;
  }

  private void keepOff(SimMember host) {
    if (random.nextBoolean()) {
      host.kill();
    } else {
      host.losePower(random.nextBoolean());
    }
    set.lost.add(host);
    targets.recordUntilRepaired(
        FaultKind.DEAD_HOST,
        host,
        () -> {
          set.lost.remove(host);
          new Machines(set).start(Targets.name(host));
        });
  }

  /** Cuts a host off from some or all others, in one direction or both. Clients still reach it. */
  boolean partition(SimMember host) {
    boolean fromAll = random.nextBoolean();
    List<SimMember> others = new ArrayList<>(fromAll ? set.hosts : targets.founders());
    others.remove(host);
    Collections.shuffle(others, random);
    int directions = random.nextInt(4);
    List<Link> links = new ArrayList<>();
    for (SimMember other :
        fromAll ? others : others.subList(0, 1 + random.nextInt(Math.max(1, others.size() - 1)))) {
      if (directions != 0) {
        links.add(new Link(host.place(), other.place()));
      }
      if (directions != 1) {
        links.add(new Link(other.place(), host.place()));
      }
    }
    disconnected.addAll(links);
    links.forEach(link -> network.disconnect(link.from(), link.to()));
    targets.deployment.log("cut: %s", links);
    targets.recordUntilRepaired(
        FaultKind.LASTING_PARTITION, host, () -> links.forEach(this::reconnect));
    return true;
  }

  private void reconnect(Link link) {
    disconnected.remove(link);
    if (!disconnected.contains(link)) {
      network.reconnect(link.from(), link.to());
    }
  }

  /** Keeps all or some others from connecting to a host. Clients still reach it. */
  boolean closePort(SimMember host) {
    List<SimMember> others = new ArrayList<>(set.hosts);
    others.remove(host);
    Collections.shuffle(others, random);
    int count = random.nextInt(3) > 0 ? others.size() : 1 + random.nextInt(others.size());
    List<SimMember> shutOut = others.subList(0, count);
    Firewall.Mode mode = Firewall.Mode.draw(random);
    List<Firewall.Rule> rules =
        shutOut.stream()
            .map(other -> network.firewall().close(other.place(), host.place(), mode))
            .toList();
    targets.deployment.log("%s for %s", mode, shutOut);
    targets.recordUntilRepaired(
        FaultKind.CLOSED_PORT, host, () -> rules.forEach(Firewall.Rule::remove));
    return true;
  }

  boolean starve(SimMember host) {
    host.speed().throttle(random.nextLong(200, MAX_THROTTLE_MILLIS));
    targets.recordUntilRepaired(FaultKind.STARVATION, host, () -> host.speed().throttle(0));
    return true;
  }

  /** Members have the same data, so often all their disks run low together. */
  boolean runLowOnSpace(SimMember host) {
    boolean hasStruck = fillDisk(FaultKind.LOW_DISK_SPACE, host);
    if (hasStruck && random.nextBoolean()) {
      targets.founders().forEach(other -> fillDisk(FaultKind.LOW_DISK_SPACE, other));
    }
    return hasStruck;
  }

  /** Takes the room for a copy, or all room. Emptying the data directory also gives it back. */
  boolean fillDisk(FaultKind kind, SimMember host) {
    if (!Targets.serves(host) || !host.hasRoomForCopy()) {
      return false;
    }
    host.roomForCopy(false);
    setFull(host, kind == FaultKind.FULL_DISK);
    targets.record(
        kind,
        host,
        () -> !host.hasRoomForCopy(),
        () -> {
          host.roomForCopy(true);
          setFull(host, false);
        });
    return true;
  }

  private static void setFull(SimMember host, boolean isFull) {
    host.fillLogDisk(isFull);
    host.fillStoreDisk(isFull);
  }

  /** The rebuild lasts until the repair. */
  boolean loseSearchFiles(SimMember host) {
    if (!Targets.serves(host)) {
      return false;
    }
    set.injector.crash(host);
    host.loseSearchFiles();
    host.holdIndexer(true);
    targets.recordUntilRepaired(FaultKind.SEARCH_FILE_LOSS, host, () -> host.holdIndexer(false));
    return true;
  }
}
