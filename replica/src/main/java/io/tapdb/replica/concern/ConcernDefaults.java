// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.document.Namespace;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.SetView;

/**
 * The read and write concern of requests that name none: the defaults set for the whole set,
 * otherwise the implicit default that follows from its configuration. Thread-safe.
 *
 * <p>The defaults are stored in a replicated collection. They are reloaded whenever the view of the
 * set changes, so that a new primary applies them from its first write, and once a second, so that
 * secondaries notice changes.
 */
public final class ConcernDefaults {
  /** The collection that stores the defaults. */
  public static final Namespace SETTINGS = new Namespace("config", "settings");

  private final NodeData data;
  private final Membership member;
  private volatile Known known;

  /** The stored defaults, with the view of the set when they were read. */
  private record Known(StoredConcerns defaults, long counter) {}

  public ConcernDefaults(NodeData data, Membership member) {
    this.data = data;
    this.member = member;
  }

  /**
   * The write concern of a request that names none.
   *
   * @param memoryOnly whether to throw {@link io.tapdb.document.WouldBlock} if the defaults would
   *     have to be read from disk
   */
  public WriteConcern write(boolean memoryOnly) {
    if (!member.isInSet()) {
      return WriteConcern.DEFAULT;
    }
    return get(memoryOnly).write().orElseGet(this::implicit);
  }

  /** The implicit default, which follows from the configuration of the set. */
  public WriteConcern implicit() {
    boolean majority =
        member.view().config().map(SetConfig::impliesMajorityWrites).orElse(Boolean.TRUE);
    return majority ? WriteConcern.MAJORITY : WriteConcern.DEFAULT;
  }

  /** The level of a read that names none, as far as this member knows. */
  public String readLevel() {
    Known now = known;
    return now == null ? "local" : now.defaults().readLevel().orElse("local");
  }

  /** The defaults that were set, as far as this member knows. */
  public StoredConcerns get(boolean memoryOnly) {
    Known now = known;
    SetView view = member.view();
    if (now == null || now.counter() != view.counter()) {
      now = new Known(read(memoryOnly), view.counter());
      known = now;
    }
    return now.defaults();
  }

  /** Whether a default write concern was set, so that the implicit one does not apply. */
  public boolean isWriteChosen() {
    refresh();
    Known now = known;
    return now != null && now.defaults().write().isPresent();
  }

  /** Reloads the stored defaults; not to be called while the data are closed. */
  public void refresh() {
    long counter = member.view().counter();
    var unused = data.use(() -> known = new Known(read(false), counter));
  }

  private StoredConcerns read(boolean memoryOnly) {
    return data.engine()
        .reads()
        .setting(SETTINGS, StoredConcerns.ID, memoryOnly)
        .map(StoredConcerns::parse)
        .orElse(StoredConcerns.NONE);
  }
}
