// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.Namespace;
import io.tapdb.election.config.Member;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.MemberView;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.searchindex.VersionStatus;
import io.tapdb.replica.port.SetView;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Takes the search files from members that are down and makes their rebuilds long. Meanwhile, a
 * secondary must not be ready, take over by priority, or be offered to drivers beside a secondary
 * that has the index.
 */
final class SearchRebuilds {
  private static final long LOOK_MILLIS = 200;

  /** How many looks in a row make a fault: members need a moment to learn of each other. */
  private static final int LOOKS = 5;

  private static final String TAKEOVERS = "priorityTakeover.called";

  /** A member that has lost its files. */
  private static final class Loss {
    private final long until;
    private int ready;
    private int offered;

    /** The number of its takeovers at the last look, if it was rebuilding then; otherwise -1. */
    private long takeovers = -1;

    Loss(long until) {
      this.until = until;
    }
  }

  private final SimSet set;
  private final RandomGenerator random;
  private final Map<SimMember, Loss> losses = new HashMap<>();

  /** Since when each member has had the index without a break. */
  private final Map<SimMember, Long> hasSince = new HashMap<>();

  private final List<String> problems = new ArrayList<>();
  private boolean resting;

  SearchRebuilds(SimSet set) {
    this.set = set;
    this.random = World.random(set.random.nextLong());
  }

  void begin() {
    set.timeline.afterMillis(LOOK_MILLIS, set.operator.run(), this::look);
  }

  void rest() {
    resting = true;
    set.hosts.forEach(host -> host.holdIndexer(false));
  }

  List<String> problems() {
    return problems;
  }

  private void look() {
    if (resting) {
      return;
    }
    long now = set.timeline.millis();
    for (SimMember host : set.hosts) {
      List<VersionStatus> versions = versions(host);
      if (versions.stream().anyMatch(VersionStatus::queryable)) {
        hasSince.putIfAbsent(host, now);
      } else {
        hasSince.remove(host);
      }
      Loss loss = losses.get(host);
      if (loss != null && now >= loss.until) {
        host.holdIndexer(false);
        losses.remove(host);
      } else if (loss != null) {
        check(host, loss, !versions.isEmpty() && !hasSince.containsKey(host));
      } else if (!host.isRunning() && isOld(now) && random.nextInt(4) == 0) {
        loseFiles(host, now);
      }
    }
    if (losses.isEmpty() && isOld(now) && set.primary() != null && random.nextInt(25) == 0) {
      strikeFavourite(now);
    }
    begin();
  }

  /** Other faults seldom hit the member that would take over. */
  private void strikeFavourite(long now) {
    List<Member> members = set.primary().view().config().orElseThrow().members();
    SimMember host =
        set.host(Collections.max(members, Comparator.comparingDouble(Member::priority)).host());
    set.injector.interrupt(host);
    if (!host.isRunning()) {
      loseFiles(host, now);
    }
  }

  private void loseFiles(SimMember host, long now) {
    host.loseSearchFiles();
    host.holdIndexer(true);
    losses.put(host, new Loss(now + random.nextLong(5000, 40_000)));
  }

  /** Whether some member has had the index for longer than a deposed primary can miss that. */
  private boolean isOld(long now) {
    return hasSince.values().stream().anyMatch(since -> hasLasted(since, now));
  }

  private boolean hasLasted(long since, long now) {
    return now - since > set.plan.electionTimeoutMillis() + LOOKS * LOOK_MILLIS;
  }

  private void check(SimMember host, Loss loss, boolean lacks) {
    boolean rebuilds = lacks && host.view().state() == MemberState.SECONDARY;
    loss.ready = rebuilds && host.node().isReady() ? loss.ready + 1 : 0;
    loss.offered = rebuilds && isNeedlesslyOffered(host.view()) ? loss.offered + 1 : 0;
    long takeovers = rebuilds ? host.view().core().metrics().counters().get(TAKEOVERS) : -1;
    if (loss.takeovers >= 0 && takeovers > loss.takeovers) {
      problems.add(host + " takes over while it rebuilds its search index");
    }
    if (loss.ready >= LOOKS) {
      problems.add(host + " is ready while it rebuilds its search index");
    }
    if (loss.offered >= LOOKS) {
      problems.add(host + " is offered to drivers while it rebuilds its search index");
    }
    loss.takeovers = takeovers;
    if (rebuilds) {
      set.coverage.count(Coverage.Event.SEEN_REBUILDING);
    }
  }

  private boolean isNeedlesslyOffered(SetView view) {
    return !view.withdrawn()
        && view.core().members().stream().anyMatch(other -> standsIn(view, other));
  }

  private boolean standsIn(SetView view, MemberView other) {
    Member member = view.config().orElseThrow().byId(other.id()).orElseThrow();
    Long since = hasSince.get(set.host(member.host()));
    return !other.self()
        && other.state() == MemberState.SECONDARY
        && !other.lastResort()
        && !member.options().hidden()
        && member.options().secondaryDelaySecs() == 0
        && since != null
        && hasLasted(since, set.timeline.millis());
  }

  /** The versions of the index that {@link Searches} never drops; none if the member is silent. */
  private static List<VersionStatus> versions(SimMember host) {
    List<VersionStatus> versions = new ArrayList<>();
    if (host.isRunning() && !host.isPaused() && host.view().isReadable()) {
      var unused = host.node().data().use(() -> addVersions(host.node().data().engine(), versions));
    }
    return versions;
  }

  private static void addVersions(Engine engine, List<VersionStatus> into) {
    CollectionEntry collection = engine.databases().catalog().find(new Namespace("test", "found"));
    SearchIndexEntry index = collection == null ? null : collection.searchIndex("vectors");
    if (index != null) {
      into.addAll(engine.search().status(collection, index));
    }
  }
}
