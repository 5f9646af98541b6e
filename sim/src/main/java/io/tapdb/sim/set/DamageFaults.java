// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.oplog.LogInspection;
import io.tapdb.oplog.LogReport;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.TwinFile;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.sync.Soundness;
import io.tapdb.sim.member.RottingStore;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Damages stores, oplogs, votes and copies. One member always stays sound, and one oplog at a time
 * is damaged: so each piece is sound somewhere, and the set has to heal without an operator.
 */
final class DamageFaults {
  private static final long SEARCH_MILLIS = 6000;
  private static final int HEADER_BYTES = 4096;
  private static final List<String> SMALL_FILES =
      List.of("VOTE", "VOTE", TwinFile.twinOf("VOTE"), "CONFIG", "PLACE", "GENERATION", "SYNC");

  private final SimSet set;
  private final FaultInjector injector;
  private final ProcessFaults processes;
  private final RandomGenerator random;

  /** The host whose oplog is damaged, or may still lack what it has acknowledged. */
  private SimMember withoutLog;

  DamageFaults(SimSet set, FaultInjector injector, ProcessFaults processes) {
    this.set = set;
    this.injector = injector;
    this.processes = processes;
    this.random = set.random;
  }

  List<Fault> all() {
    return List.of(
        this::rotStore,
        this::rotStore,
        this::rotStore,
        this::damageLog,
        this::damageLog,
        this::damageSmallFile,
        this::loseWitness);
  }

  /** The members with data; the configuration does not change in these runs. */
  private List<SimMember> members() {
    return set.hosts.subList(0, set.plan.members() - (set.plan.arbiter() ? 1 : 0));
  }

  /** A running member besides which another is sound, or null. */
  private SimMember victim() {
    SimMember host =
        random.nextInt(3) == 0 ? set.primary() : members().get(random.nextInt(members().size()));
    return isFit(host) ? host : null;
  }

  private boolean isFit(SimMember host) {
    return host != null
        && host.isRunning()
        && !host.isPaused()
        && !host.hasFailingDisk()
        && members().stream()
            .anyMatch(other -> other != host && isSound(other) && canBeCopied(other));
  }

  private boolean isSound(SimMember host) {
    return !host.store().isRotten() && host != withoutLog;
  }

  /** One that has never flushed needs a majority before it has any files to offer. */
  private static boolean canBeCopied(SimMember host) {
    return host.isRunning()
        && host.view().state().isReadable()
        && !host.flushed().equals(OpTime.NULL);
  }

  private boolean rotStore() {
    SimMember host = victim();
    if (host == null || host.store().isRotten()) {
      return false;
    }
    set.coverage.count(Coverage.Event.STORE_DAMAGED);
    RottingStore.Rot[] kinds = RottingStore.Rot.values();
    host.store().rot(kinds[random.nextInt(1, kinds.length)]);
    if (random.nextInt(3) == 0) {
      set.coverage.count(Coverage.Event.COPY_DAMAGED);
      host.store().spoilNextCopy();
    }
    if (random.nextBoolean()) {
      processes.interrupt(host);
    }
    crashWhileHealing(host);
    return true;
  }

  private void crashWhileHealing(SimMember host) {
    if (random.nextBoolean()) {
      injector.later(1, 3000, () -> processes.interrupt(host));
    }
  }

  private boolean damageLog() throws IOException {
    SimMember host = victim();
    if (host == null || withoutLog != null || host.log().isEmpty()) {
      return false;
    }
    // without the mark of a clean stop, damage in the last write looks like a torn one
    host.stop();
    List<String> used = usedSegments(host.logDisk());
    damage(host, random.nextBoolean() ? used.getLast() : used.get(random.nextInt(used.size())));
    injector.later(1, 3000, () -> processes.start(host));
    crashWhileHealing(host);
    return true;
  }

  private static List<String> usedSegments(MemoryDisk disk) {
    return disk.list().stream().filter(name -> disk.content(name)[0] != 0).toList();
  }

  private void damage(SimMember host, String segment) throws IOException {
    set.coverage.count(Coverage.Event.LOG_DAMAGED);
    withoutLog = host;
    MemoryDisk disk = host.logDisk();
    byte[] content = disk.content(segment);
    int end = content.length;
    while (content[end - 1] == 0) {
      end--;
    }
    int at = random.nextInt(8) == 0 ? random.nextInt(64) : random.nextInt(HEADER_BYTES, end);
    // only the next file shows that one is missing
    switch (segment.equals(disk.list().getLast()) ? 0 : random.nextInt(4)) {
      case 2 -> disk.delete(segment);
      case 3 -> disk.cut(segment, at);
      default -> disk.damage(segment, at, (byte) (content[at] ^ (1 << random.nextInt(8))));
    }
  }

  private boolean damageSmallFile() throws IOException {
    SimMember host = set.anyHost();
    if (!host.isRunning() || host.isPaused() || host.hasFailingDisk()) {
      return false;
    }
    set.coverage.count(Coverage.Event.VOTE_DAMAGED);
    host.kill();
    String name = SMALL_FILES.get(random.nextInt(SMALL_FILES.size()));
    MemoryDisk disk = host.logDisk();
    byte[] content = disk.read(name);
    if (content != null && random.nextBoolean()) {
      disk.delete(name);
    } else if (content != null) {
      content[random.nextInt(content.length)] ^= 1;
      disk.replace(name, content);
    }
    processes.start(host);
    return true;
  }

  /**
   * Only the primary and one other member get the newest writes. Then that one loses its oplog, and
   * can reach only members that lack them.
   */
  private boolean loseWitness() {
    SimMember primary = set.primary();
    SimMember witness = members().get(random.nextInt(members().size()));
    if (primary == null || witness == primary || set.plan.members() != 3) {
      return false;
    }
    SimMember behind =
        set.hosts.stream().filter(host -> host != primary && host != witness).findFirst().get();
    link(behind, primary, false);
    link(behind, witness, false);
    injector.later(
        1000,
        1800,
        () -> {
          if (withoutLog == null && isFit(witness) && !witness.log().isEmpty()) {
            loseLog(witness);
            link(witness, primary, false);
          }
          link(behind, witness, true);
          injector.later(
              12_000, 20_000, () -> members().forEach(host -> link(host, primary, true)));
          injector.later(12_000, 20_000, () -> link(behind, primary, true));
        });
    return true;
  }

  private void loseLog(SimMember host) {
    set.coverage.count(Coverage.Event.WITNESS_LOST);
    host.kill();
    withoutLog = host;
    host.logDisk().cut(usedSegments(host.logDisk()).getLast(), HEADER_BYTES + 8);
    processes.start(host);
  }

  private void link(SimMember one, SimMember other, boolean works) {
    if (works) {
      set.network.heal(one.place(), other.place());
      set.network.heal(other.place(), one.place());
    } else {
      set.network.cut(one.place(), other.place());
      set.network.cut(other.place(), one.place());
    }
  }

  /** Plays the members' own search for damage, which finds it sooner or later. */
  void searchLater() {
    injector.later(
        1,
        SEARCH_MILLIS,
        () -> {
          members().stream().filter(SimMember::isRunning).forEach(this::search);
          searchLater();
        });
  }

  private void search(SimMember host) {
    if (host.isPaused() || host.hasFailingDisk()) {
      return;
    }
    DamageRecord record = host.node().data().damage();
    if (host.store().isRotten()) {
      record.found(Damage.Kind.STORE, "000001.sst", Damage.Notice.SCRUB, "a wrong checksum");
    }
    if (host == withoutLog && !record.has(Damage.Kind.OPLOG)) {
      List<LogReport.Damage> found = damageInLog(host);
      found.forEach(
          each -> record.found(Damage.Kind.OPLOG, each.file(), Damage.Notice.SCRUB, each.what()));
      boolean owes = Soundness.of(host.node().data()).owes() || host.logDisk().read("SYNC") != null;
      withoutLog = found.isEmpty() && !owes ? null : host;
    }
  }

  private static List<LogReport.Damage> damageInLog(SimMember host) {
    try {
      return LogInspection.open(host.diskAfterPowerLoss(), OpTime.NULL, true).report().damage();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Whether no member has or knows of any damage. */
  boolean isAllHealed() {
    return members().stream()
        .allMatch(
            host ->
                isSound(host) && host.isRunning() && host.node().data().damage().all().isEmpty());
  }
}
