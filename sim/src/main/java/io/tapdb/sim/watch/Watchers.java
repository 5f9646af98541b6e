// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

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
}
