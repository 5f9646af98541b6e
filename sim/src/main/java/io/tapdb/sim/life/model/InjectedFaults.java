// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.model;

import io.tapdb.sim.set.FaultKind;
import io.tapdb.sim.set.SimSet;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The faults that are in effect. Checkers read the conditions of their guarantees here, and the
 * operator repairs machines here. It knows nothing of what the members have noticed or decided.
 */
public final class InjectedFaults {
  private final List<SimSet> sets;
  private final List<Lasting> lasting = new ArrayList<>();
  private final Map<FaultKind, Long> lastStruckMillis = new EnumMap<>(FaultKind.class);
  private Runnable trackCopies = () -> {};

  /**
   * A fault that does not end by itself.
   *
   * @param sinceMillis the virtual time of its injection
   * @param isPresent false once the set has got rid of it, as by healing
   * @param repair what an operator can do to the machine; it restores no lost data
   * @param isBenign for damage, whether the member can serve with it: it is in flushed entries of
   *     the oplog, or in a part of the store that no read or start meets
   */
  public record Lasting(
      FaultKind kind,
      String host,
      long sinceMillis,
      BooleanSupplier isPresent,
      Runnable repair,
      boolean isBenign) {
    public Lasting(
        FaultKind kind, String host, long sinceMillis, BooleanSupplier isPresent, Runnable repair) {
      this(kind, host, sinceMillis, isPresent, repair, false);
    }

    @Override
    public String toString() {
      return (isBenign ? "benign " : "") + kind + " on " + host;
    }
  }

  InjectedFaults(List<SimSet> sets) {
    this.sets = sets;
  }

  public void add(Lasting fault) {
    lasting.add(fault);
    lastStruckMillis.put(fault.kind(), fault.sinceMillis());
  }

  /** Whether a lasting fault of that kind has begun since then, even if it has ended. */
  public boolean hasStruckSince(FaultKind kind, long millis) {
    return lastStruckMillis.getOrDefault(kind, Long.MIN_VALUE) >= millis;
  }

  /** Sets what adds the faults that hosts have copied from others; it runs before each query. */
  public void trackCopiesBy(Runnable tracker) {
    trackCopies = tracker;
  }

  /** The lasting faults that are still present. */
  public List<Lasting> lasting() {
    trackCopies.run();
    lasting.removeIf(fault -> !fault.isPresent().getAsBoolean());
    return List.copyOf(lasting);
  }

  /** The kinds of the lasting faults of one host. */
  public Set<FaultKind> of(String host) {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    lasting().stream()
        .filter(fault -> fault.host().equals(host))
        .forEach(fault -> kinds.add(fault.kind()));
    return kinds;
  }

  /** Repairs the lasting faults that match, as far as that can be done to a machine. */
  public void repair(Predicate<Lasting> which) {
    lasting().stream().filter(which).forEach(fault -> fault.repair().run());
  }

  /** Whether a transient fault is in progress. */
  public boolean hasTransient() {
    return sets.stream().anyMatch(set -> !set.injector.inProgress().isEmpty());
  }

  /** The most by which the wall clock of any host has been wrong so far. */
  public long maxClockErrorMillis() {
    return sets.stream()
        .flatMap(set -> set.hosts.stream())
        .mapToLong(host -> host.clock().maxErrorMillis())
        .max()
        .orElse(0);
  }

  /** The kinds of all faults, transient or lasting. */
  public Set<FaultKind> kinds() {
    Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
    sets.forEach(set -> kinds.addAll(set.injector.inProgress()));
    lasting().forEach(fault -> kinds.add(fault.kind()));
    return kinds;
  }
}
