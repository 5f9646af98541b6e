// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.client.SimClient;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.NetworkFaultRates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The end of a run: all faults are healed, and within a bound that follows from the settings there
 * has to be a writable primary, the same data on every member, and a valid history of every
 * document.
 */
final class RecoveryCheck {
  /**
   * Waits until the write is durable on a majority, not until it is applied, which a delayed member
   * does late.
   */
  private static final String LAST_WRITE =
      "{update: 'last', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}, upsert: true}],"
          + " writeConcern: {w: 'majority', j: true, wtimeout: 7000}}";

  private static final int ATTEMPTS = 3;

  /** Longer than any message or vote takes without faults. */
  private static final long EMPTY_AFTER_MILLIS = 5000;

  private static final long LONGEST_ANSWER_MILLIS = 20_000;

  private final EventLoop loop;
  private final SimSet set;
  private Doc reply;
  private final Set<SimMember> toWipe = new HashSet<>();
  private boolean answered;

  RecoveryCheck(EventLoop loop, SimSet set) {
    this.loop = loop;
    this.set = set;
  }

  /** Checks a set that was healed. */
  void run() {
    long bound = set.plan.recoveryMillis();
    if (!loop.runUntil(bound, this::isQuiet)) {
      throw loop.violation("Liveness", "not recovered after " + bound + " ms: " + states(), null);
    }
    if (!loop.runUntil(bound, () -> set.clients.stream().allMatch(SimClient::isIdle))) {
      throw loop.violation("Liveness", "a client waits for its reply forever", null);
    }
    if (!loop.runUntil(bound, this::isWritten)) {
      throw loop.violation("Liveness", "a healed set answers a write with " + reply, null);
    }
    if (!loop.runUntil(bound, this::becomesLevel)) {
      throw loop.violation("Liveness", "members do not have the same entries: " + states(), null);
    }
    if (!loop.runUntil(bound, set.injector::haveReadErrorsPassed)) {
      throw loop.violation(
          "ReadErrorsPass", "a member has not gone on after read errors: " + states(), null);
    }
    SetConfig config = config();
    compare(config);
    set.hosts.forEach(this::validate);
    loop.requireNone("Snapshots", set.snapshots.check());
    loop.requireNone("Linearizability", set.histories.check(documents(config, "strict")));
    loop.requireNone(
        "ExactlyOnce", set.once.check(documents(config, "lists"), documents(config, "singles")));
    loop.requireNone("Causality", set.diaries.check(lastNumbers(config)));
  }

  /** Tries to write, again if a member of higher priority has just taken over. */
  private boolean isWritten() {
    SimMember primary = set.primary();
    if (primary == null) {
      return false;
    }
    Doc written = tryAsk(primary, LAST_WRITE);
    return written != null && Operator.isOk(written) && !written.has("writeConcernError");
  }

  /** Wipes members that are too stale, as their logs ask for. */
  private void wipeStale() {
    for (SimMember host : set.hosts) {
      boolean stale = host.isRunning() && host.view().core().role().tooStale();
      // damage has to heal without an operator
      boolean mayGo = stale && (set.othersHoldAll(host) || set.losses.isCovered(host));
      if (mayGo && set.injector.isSound(host)) {
        host.kill();
        // a second wipe would meet a member that the first has healed
        if (toWipe.add(host)) {
          set.timeline.afterMillis(EMPTY_AFTER_MILLIS, set.operator.run(), () -> wipe(host));
        }
      }
    }
  }

  private void wipe(SimMember host) {
    toWipe.remove(host);
    try {
      if (host.isRunning()) {
        host.kill();
      }
      set.wipe(host);
      host.start();
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  /** Ends all faults. */
  void healAll() throws IOException {
    set.network.faultRates(NetworkFaultRates.FAIR);
    set.network.healAll();
    set.network.quickenAll();
    for (SimMember host : set.hosts) {
      host.slowDisk(false);
      host.clock().correct();
      host.readErrors().clear();
      if (host.isPaused()) {
        host.resume();
      }
      if (host.hasFailingDisk()) {
        host.losePower(true);
      }
      if (!host.isRunning() && !set.lost.contains(host)) {
        host.start();
      }
    }
  }

  private SetConfig config() {
    return set.primary().view().config().orElseThrow();
  }

  private SimMember host(Member member) {
    return set.host(member.host());
  }

  /** Whether there is a primary, and every member of its configuration is in its proper state. */
  private boolean isQuiet() {
    wipeStale();
    if (set.primary() == null || !set.injector.isAllHealed()) {
      return false;
    }
    SetConfig config = config();
    for (Member member : config.members()) {
      SimMember host = host(member);
      MemberState wanted = member.isArbiter() ? MemberState.ARBITER : MemberState.SECONDARY;
      if (!host.isRunning()
          || (host != set.primary() && host.view().state() != wanted)
          || member.newlyAdded()) {
        return false;
      }
    }
    return haveSameLog();
  }

  /** A pending configuration may add a member again that has missed too much. */
  private boolean becomesLevel() {
    wipeStale();
    return haveSameLog();
  }

  private boolean haveSameLog() {
    if (set.primary() == null) {
      return false;
    }
    OpTime last = set.primary().log().last();
    for (Member member : config().members()) {
      SimMember host = host(member);
      if (!host.isRunning()) {
        return false;
      }
      boolean has = host.log().durable().equals(last) && host.committed().equals(last);
      if (!member.isArbiter() && !(has && (isDelayed(member) || host.applied().equals(last)))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the member applies entries with a delay, which a clock that was wrong can make long.
   */
  private static boolean isDelayed(Member member) {
    return member.options().secondaryDelaySecs() > 0;
  }

  private String states() {
    StringBuilder text = new StringBuilder();
    for (SimMember host : set.hosts) {
      text.append("m").append(host.place()).append(' ');
      if (host.isRunning()) {
        text.append(host.view().state())
            .append(" term ")
            .append(host.view().term())
            .append(" last ")
            .append(host.log().last())
            .append(" committed ")
            .append(host.committed())
            .append(" config ")
            .append(host.view().config().map(config -> config.version().toString()).orElse("-"));
      } else {
        text.append("down");
      }
      text.append("; ");
    }
    return text.toString();
  }

  /** Runs a command to its reply, again if a connection from before the healing breaks. */
  private Doc ask(SimMember host, String json) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Doc got = tryAsk(host, json);
      if (got != null) {
        return got;
      }
    }
    throw loop.violation("Liveness", host + " does not answer " + json, null);
  }

  private Doc tryAsk(SimMember host, String json) {
    reply = null;
    answered = false;
    set.operator.send(
        host,
        "test",
        Json.parse(json),
        got -> {
          answered = true;
          reply = got;
        });
    loop.runUntil(LONGEST_ANSWER_MILLIS, () -> answered);
    return reply;
  }

  private void compare(SetConfig config) {
    String first = null;
    for (Member member : config.members()) {
      SimMember host = host(member);
      boolean waits = isDelayed(member) && !host.applied().equals(host.log().last());
      if (member.isArbiter() || waits) {
        continue;
      }
      Doc hash = ask(host, "{dbHash: 1, $readPreference: {mode: 'secondaryPreferred'}}");
      String text = (hash.has("collections") ? hash.get("collections") : hash).toString();
      if (first == null) {
        first = text;
      } else if (!first.equals(text)) {
        throw loop.violation(
            "EqualData", host + " has " + text + " and another member " + first, null);
      }
    }
  }

  private void validate(SimMember host) {
    List<String> damage = host.isRunning() ? host.node().data().validateAll() : List.of();
    loop.requireNone("Indexes", damage.stream().map(each -> host + ": " + each).toList());
  }

  private List<Long> lastNumbers(SetConfig config) {
    Long[] numbers = new Long[set.diaries.clients()];
    Arrays.fill(numbers, 0L);
    for (Doc diary : documents(config, "diaries")) {
      numbers[diary.get("_id").int32()] = Numbers.toLong(diary.get("n"));
    }
    return List.of(numbers);
  }

  private List<Doc> documents(SetConfig config, String collection) {
    // all are equal by now; another member may take over, and one may have been removed
    SimMember any =
        config.members().stream()
            .filter(member -> !member.isArbiter() && !isDelayed(member))
            .map(this::host)
            .filter(host -> host.isRunning() && host.view().state().isReadable())
            .findFirst()
            .orElseThrow();
    Doc found =
        ask(
            any,
            "{find: '"
                + collection
                + "', batchSize: 10000, $readPreference: {mode: 'secondaryPreferred'}}");
    return found.get("cursor").doc().get("firstBatch").doc().documents();
  }
}
