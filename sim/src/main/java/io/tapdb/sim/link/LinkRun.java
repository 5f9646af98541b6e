// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.MessageObserver;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The links of a run. Each set has mirrors, an archive and clones of the other's collections, and a
 * mirror of a mirror; the second is also a replica of one database of the first. Now and then the
 * network between the sets fails.
 */
public final class LinkRun {
  /** The parameters of the members of the first set. */
  public static final Map<String, String> OF_ORIGIN = Map.of("clusterReplicationSlaveNum", "1");

  private static final long LONGEST_PEACE_MILLIS = 25_000;
  private static final long LONGEST_SEPARATION_MILLIS = 12_000;

  private final LinkWorld world;
  private final List<LinkedSet> sets;
  private final List<OriginWrites> writers = new ArrayList<>();
  private final List<LinkOperator> operators = new ArrayList<>();
  private boolean resting;

  /** Links between these sets, which have not started yet . */
  public LinkRun(LinkWorld world, LinkedSet first, LinkedSet second) {
    this.world = world;
    this.sets = List.of(first, second);
    for (int number = 0; number < 2; number++) {
      writers.add(new OriginWrites(world, sets.get(number), number == 0));
      operators.add(new LinkOperator(world, sets.get(number), sets.get(1 - number), number == 0));
      world.network().observeBy(new LateRounds(world, sets.get(number)));
    }
  }

  /** The parameters of the members of the second set, given the hosts of the first. */
  public static Map<String, String> ofReplica(List<SimMember> origin) {
    return Map.of("clusterReplicationMasterCtl", LinkedSet.uri(origin));
  }

  /** What must hold on the members of the first or second set, checked after the set's own. */
  public List<Invariant> invariantsOf(int number) {
    LinkedSet set = sets.get(number);
    LinkedSet other = sets.get(1 - number);
    OnlyCommittedTravels committed = new OnlyCommittedTravels(set, world.coverage());
    HoldReaches holds = new HoldReaches(set, other, world);
    CloneIsHistory clones = new CloneIsHistory(set, other, world.coverage());
    FeedsRest rests = new FeedsRest(set, world.timeline());
    List.<MessageObserver>of(committed, holds, clones, rests, new SlowCopies(world, set))
        .forEach(world.network()::observeBy);
    return List.of(
        committed,
        holds,
        rests,
        new CopyIsHistory(set, other, world.coverage()),
        clones,
        new ReplicaIsHistory(other.history()),
        set.links());
  }

  /** Creates the origins; they are there when nothing is {@link #unfinished}. */
  public void prepare() {
    operators.forEach(LinkOperator::prepare);
  }

  /** Starts links, writes and faults. */
  public void begin() {
    writers.forEach(OriginWrites::begin);
    operators.forEach(LinkOperator::begin);
    later(LONGEST_PEACE_MILLIS, this::separate);
  }

  /** Begins no more writes and faults. */
  public void rest() {
    resting = true;
    writers.forEach(OriginWrites::rest);
    operators.forEach(LinkOperator::rest);
  }

  private void later(long maxMillis, Runnable task) {
    world
        .timeline()
        .afterMillis(world.random().nextLong(maxMillis), sets.getFirst().operator(), task);
  }

  private void separate() {
    if (resting) {
      return;
    }
    world.coverage().count(Coverage.Event.SETS_SEPARATED);
    int from = world.random().nextInt(2);
    forEachWay(from, world.network()::cut);
    if (world.random().nextBoolean()) {
      forEachWay(1 - from, world.network()::cut);
    }
    later(LONGEST_SEPARATION_MILLIS, this::rejoin);
  }

  private void rejoin() {
    forEachWay(0, world.network()::heal);
    forEachWay(1, world.network()::heal);
    later(LONGEST_PEACE_MILLIS, this::separate);
  }

  private void forEachWay(int from, BiConsumer<Integer, Integer> change) {
    for (SimMember one : sets.get(from).hosts()) {
      sets.get(1 - from).hosts().forEach(other -> change.accept(one.place(), other.place()));
    }
  }

  /** The commands that the operators have not finished. */
  public List<String> unfinished() {
    return operators.stream()
        .map(LinkOperator::unfinished)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** The links that have not caught up with their origins, and why. */
  public List<String> behind() {
    List<String> behind = new ArrayList<>(unfinished());
    behind.addAll(new CaughtUp(sets.getFirst(), sets.getLast()).links());
    CaughtUp replica = new CaughtUp(sets.getLast(), sets.getFirst());
    behind.addAll(replica.links());
    behind.addAll(replica.cluster());
    return behind;
  }
}
