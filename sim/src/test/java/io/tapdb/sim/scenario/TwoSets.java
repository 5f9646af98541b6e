// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Two initiated sets, named a and b, on one timeline and one network. */
public final class TwoSets implements AutoCloseable {
  private static final long LOOK_MILLIS = 100;
  private static final long TIMEOUT_MILLIS = 60_000;

  private final TestWorld world = new TestWorld();
  private final TestSet a;
  private final TestSet b;

  /** Sets of those sizes whose members are started with those parameters. */
  public TwoSets(int sizeOfA, Map<String, String> ofA, int sizeOfB, Map<String, String> ofB) {
    this(sizeOfA, ofA, "", sizeOfB, ofB);
  }

  private TwoSets(
      int sizeOfA, Map<String, String> ofA, String lastOfA, int sizeOfB, Map<String, String> ofB) {
    this.a = new TestSet(world, "a", sizeOfA, ofA).initiate(lastOfA);
    this.b = new TestSet(world, "b", sizeOfB, ofB).initiate();
  }

  public static TwoSets of(int sizeOfA, int sizeOfB) {
    return new TwoSets(sizeOfA, Map.of(), sizeOfB, Map.of());
  }

  /** The set a has two members with data and an arbiter, and b has one member. */
  public static TwoSets withArbiter() {
    return new TwoSets(3, Map.of(), "arbiterOnly: true", 1, Map.of());
  }

  public TestSet a() {
    return a;
  }

  public TestSet b() {
    return b;
  }

  /** Partitions the sets from each other, or joins them again. */
  public void separate(boolean isSeparated) {
    BiConsumer<Integer, Integer> change = isSeparated ? world.network::cut : world.network::heal;
    forEachPair(change.andThen((one, other) -> change.accept(other, one)));
  }

  /** Breaks all connections between the sets. */
  public void breakConnections() {
    forEachPair(world.network::reset);
  }

  private void forEachPair(BiConsumer<Integer, Integer> action) {
    for (TestMember one : a.members()) {
      b.members().forEach(other -> action.accept(one.place(), other.place()));
    }
  }

  /** Lets that much time pass. */
  public void advance(long millis) {
    world.advance(millis);
  }

  /** Waits until a collection has the same documents on both primaries, and returns them. */
  public List<String> awaitEqual(String database, String collection) {
    long end = world.timeline.millis() + TIMEOUT_MILLIS;
    while (true) {
      List<String> inA = a.primary().documents(database, collection);
      List<String> inB = b.primary().documents(database, collection);
      if (inA.equals(inB) || world.timeline.millis() > end) {
        assertThat(inB).as("%s.%s; %s", database, collection, b).isEqualTo(inA);
        return inA;
      }
      advance(LOOK_MILLIS);
    }
  }

  @Override
  public void close() {
    a.close();
    b.close();
  }
}
