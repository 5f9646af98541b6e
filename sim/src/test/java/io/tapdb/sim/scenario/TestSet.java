// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static java.util.stream.Collectors.joining;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Connection;
import io.tapdb.sim.access.Logins;
import io.tapdb.sim.member.MemberWorld;
import io.tapdb.sim.member.Strategies;
import io.tapdb.sim.net.Firewall;
import io.tapdb.sim.time.DriftingClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A simulated set in which only those faults happen that the test injects. */
public final class TestSet implements AutoCloseable {
  static final OplogSettings OPLOG = new OplogSettings(8 << 20, 256 * 1024, 1 << 20, 0);

  private final TestWorld world;
  private final String name;
  private final MemberWorld memberWorld;
  private final List<TestMember> members = new ArrayList<>();
  private AccessSettings access = AccessSettings.OFF;
  private boolean beginsAtLevelZero;

  /** Nodes of a set with that name, next to the other sets of that world. */
  TestSet(TestWorld world, String name, int size, Map<String, String> parameters) {
    this.world = world;
    this.name = name;
    this.memberWorld =
        new MemberWorld(
            world.timeline,
            world.network,
            world.random,
            world.scheduling,
            world.trace,
            world.coverage,
            MemberWorld.settings(name, OPLOG, Map.of()),
            Strategies.HONEST,
            (member, event) -> at(member.address()).logged(event));
    world.add(this);
    for (int i = 0; i < size; i++) {
      add(parameters);
    }
  }

  /** Nodes that are in no set yet. */
  public static TestSet of(int size) {
    return of(size, Map.of());
  }

  public static TestSet of(int size, Map<String, String> parameters) {
    return new TestSet(new TestWorld(), "rs0", size, parameters);
  }

  /** Nodes with access control. They and the test's requests count as logged-in members. */
  static TestSet secured(int size) {
    return secured(new TestWorld(), "rs0", size);
  }

  /** The same next to the other sets of that world. */
  static TestSet secured(TestWorld world, String name, int size) {
    TestSet set = new TestSet(world, name, 0, Map.of());
    set.access = Logins.SETTINGS;
    set.world.network.logInBy(
        (caller, to, request, ready, refused) -> ready.accept(set.connection()));
    for (int i = 0; i < size; i++) {
      set.add(Map.of("scramSHA256IterationCount", "5000", "enableTestCommands", "true"));
    }
    return set;
  }

  AccessSettings access() {
    return access;
  }

  /** A connection that may do everything. */
  Connection connection() {
    Connection client = new Connection(1, "client:1");
    if (access.isEnforced()) {
      client.identity(Identity.MEMBER);
    }
    return client;
  }

  /** Starts one more node. */
  public TestMember add(Map<String, String> parameters) {
    TestMember member = new TestMember(this, memberWorld, parameters);
    members.add(member);
    member.restart();
    return member;
  }

  /** Has the set begin without undo, and so at the feature level of the first version. */
  public TestSet atLevelZero() {
    beginsAtLevelZero = true;
    return this;
  }

  /** Initiates the set with all nodes as ordinary members, and waits for the primary. */
  public TestSet initiate() {
    return initiate("");
  }

  /**
   * Initiates the set and waits for the primary.
   *
   * @param lastMember more fields of the last member, such as {@code arbiterOnly: true}
   */
  public TestSet initiate(String lastMember) {
    if (beginsAtLevelZero) {
      setParameter("undoInNewSets", "false");
    }
    StringBuilder config = new StringBuilder("{_id: '" + name + "', members: [");
    for (int i = 0; i < members.size(); i++) {
      boolean last = i == members.size() - 1;
      config
          .append("{_id: " + i + ", host: '" + members.get(i).host() + "'")
          .append(last && !lastMember.isEmpty() ? ", " + lastMember : "")
          .append(last ? "}" : "}, ");
    }
    members.getFirst().ok("admin", "{replSetInitiate: " + config + "]}}");
    primary();
    return this;
  }

  String name() {
    return name;
  }

  /** The address by which a link names this set, without a database. */
  public String uri() {
    return members.stream().map(TestMember::toString).collect(joining(",", "tapdb://", ""));
  }

  /** Runs a command on the primary, and requires that it succeeds. */
  public Doc ok(String database, String json) {
    return primary().ok(database, json);
  }

  /** Sets a parameter on all running members; the value is JSON. */
  public void setParameter(String parameter, String value) {
    members.stream()
        .filter(TestMember::isAlive)
        .forEach(each -> each.ok("admin", "{setParameter: 1, " + parameter + ": " + value + "}"));
  }

  /** A clock that is right. */
  public DriftingClock clock() {
    return world.clock;
  }

  /** How many commands of that name a member has sent so far. */
  long sent(TestMember from, String command) {
    return world.sent(from, command);
  }

  public List<TestMember> members() {
    return members;
  }

  public TestMember member(int index) {
    return members.get(index);
  }

  private TestMember at(HostPort host) {
    return members.stream().filter(each -> each.host().equals(host)).findFirst().orElseThrow();
  }

  /** Cuts a member off from all others, or joins it with them again. */
  public void isolate(TestMember member, boolean isolated) {
    for (TestMember other : members) {
      if (other != member) {
        cut(member, other, isolated);
        cut(other, member, isolated);
      }
    }
  }

  /** Cuts two members off from each other. */
  public void separate(TestMember one, TestMember other) {
    cut(one, other, true);
    cut(other, one, true);
  }

  /** Keeps some members from connecting to one, which still connects to them. */
  List<Firewall.Rule> closePort(TestMember member, List<TestMember> others, Firewall.Mode mode) {
    return others.stream()
        .map(other -> world.network.firewall().close(other.place(), member.place(), mode))
        .toList();
  }

  /** Breaks the connections of a member to all others. */
  public void breakConnections(TestMember member) {
    for (TestMember other : members) {
      if (other != member) {
        world.network.reset(member.place(), other.place());
      }
    }
  }

  /** Lets each stream stall at its first larger message, while heartbeats still pass. */
  void dropStreamMessagesOver(int bytes) {
    world.network.dropStreamMessagesOver(bytes);
  }

  /** Gives the lines from the other members to one a rate; 0 ends that. */
  void narrowLinesTo(TestMember member, long bytesPerSecond) {
    members.stream()
        .filter(other -> other != member)
        .forEach(
            other -> world.network.narrow(other.place(), member.place(), bytesPerSecond, 100_000));
  }

  /** Keeps a member from reaching its own address, as when its name cannot be resolved yet. */
  public void hideFromItself(TestMember member, boolean isHidden) {
    cut(member, member, isHidden);
  }

  private void cut(TestMember from, TestMember to, boolean isCut) {
    if (isCut) {
      world.network.cut(from.place(), to.place());
    } else {
      world.network.heal(from.place(), to.place());
    }
  }

  /** Waits for a primary that takes writes. */
  public TestMember primary() {
    stopWhen(() -> writable().isPresent(), 60_000);
    return writable().orElseThrow();
  }

  /** The primary that takes writes, of the highest term if there are two. */
  public Optional<TestMember> writable() {
    return members.stream()
        .filter(TestMember::isWritable)
        .max((a, b) -> Long.compare(term(a), term(b)));
  }

  private static long term(TestMember member) {
    return member.node().membership().view().term();
  }

  /**
   * Lets time pass until the condition holds, and what happens at that moment come to its end;
   * fails when it does not hold in that time.
   */
  public void until(BooleanSupplier condition, long maxMillis) {
    world.until(condition, maxMillis);
    world.advance(1);
  }

  /** The same, but stops after the very event that makes the condition hold. */
  void stopWhen(BooleanSupplier condition, long maxMillis) {
    world.until(condition, maxMillis);
  }

  /** Lets that much time pass. */
  public void advance(long millis) {
    world.advance(millis);
  }

  void checkFaults() {
    for (TestMember each : members) {
      if (!each.faults().isEmpty()) {
        throw new AssertionError(each + " stopped", each.faults().getFirst());
      }
    }
  }

  /** The members have been well to the end. */
  @Override
  public void close() {
    checkFaults();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(name).append('\n');
    for (TestMember each : members) {
      text.append(each)
          .append(' ')
          .append(each.isAlive() ? each.node().membership().view().core().role() : "dead")
          .append('\n');
      each.events().forEach(event -> text.append("  ").append(event).append('\n'));
    }
    return text.toString();
  }
}
