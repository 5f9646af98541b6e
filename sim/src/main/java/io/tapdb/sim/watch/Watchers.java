// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.Namespace;
import io.tapdb.sim.member.SimMember;
import java.util.ArrayList;
import java.util.List;

/** All watchers of a set, and the client whose writes some of them watch. */
public final class Watchers {
  private static final int COUNT = 3;

  /** About two events. */
  private static final int SMALL_REPLY_BYTES = 700;

  private final StreamIsHistory book;
  private final WatchedWrites writes;
  private final List<Watcher> all = new ArrayList<>();

  /** Watchers whose streams are compared with that log. */
  public Watchers(WatchWorld world, CommittedLog log) {
    this.book = new StreamIsHistory(log.history());
    this.writes = new WatchedWrites(world);
    for (int i = 0; i < COUNT; i++) {
      all.add(new Watcher(world, log, book));
    }
    world.network().acceptAtMost(all.getFirst().run().owner(), SMALL_REPLY_BYTES);
  }

  /** Begins to write and to read. */
  public void begin() {
    writes.begin();
    all.forEach(Watcher::begin);
  }

  /** Writes nothing more; streams go on. */
  public void rest() {
    writes.rest();
  }

  /** The violations found so far. */
  public List<String> problems() {
    return book.problems();
  }

  /** Lets all streams wait for the next change on these members. */
  public void waitAt(List<SimMember> members) {
    all.forEach(watcher -> watcher.waitAt(members));
  }

  /** Describes all streams. */
  public List<String> describe() {
    return all.stream().map(Watcher::describe).toList();
  }

  /** Whether all streams have waited for a change for that long. */
  public boolean haveWaited(long millis) {
    return all.stream().allMatch(watcher -> watcher.hasWaited(millis));
  }

  /** Collections whose changes end the wait of all streams. */
  public List<Namespace> examples() {
    return all.stream().map(Watcher::example).distinct().toList();
  }

  /** The streams from these members that have not been shown all committed changes. */
  public List<String> behind(List<SimMember> members) {
    return all.stream()
        .filter(watcher -> !watcher.hasSeenAll(members))
        .map(Watcher::describe)
        .toList();
  }
}
