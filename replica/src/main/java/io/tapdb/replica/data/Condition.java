// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.oplog.OpTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** What damage has made of a node's data, and how far their healing is. Thread-safe. */
public final class Condition {
  /** What a node does about damage that it knows of. */
  public enum Healing {
    NONE("none", "it asks the other members"),
    NO_SOURCE(
        "noSource",
        "no sound member is in reach, so its files stay as they are; start a sound member, or"
            + " restore a backup"),
    UNKNOWN_PROMISES(
        "unknownPromises",
        "its oplog is lost, and it waits for a primary or for all other voters, who know what it"
            + " has acknowledged; start them, or force a configuration, which may lose writes"),
    COPYING("copying", "it copies the data of a sound member"),
    TOO_OFTEN(
        "tooOften",
        "it has healed as often in 24 hours as maxHealingsPerDay allows, and stays out of service;"
            + " replace its disk, or raise that parameter"),
    OFF("off", "it does not heal, because maxHealingsPerDay is 0");

    private final String shown;
    private final String explanation;

    Healing(String shown, String explanation) {
      this.shown = shown;
      this.explanation = explanation;
    }

    /** What happens next, or what an operator has to do. */
    public String explanation() {
      return explanation;
    }

    @Override
    public String toString() {
      return shown;
    }
  }

  private final AtomicLong healings = new AtomicLong();
  private volatile Set<Damage.Kind> lost = Set.of();
  private volatile boolean frozen;
  private volatile boolean readable;
  private volatile boolean openedInPart;
  private volatile OpTime promised = OpTime.NULL;
  private volatile Healing healing = Healing.NONE;
  private volatile List<String> odd = List.of();

  void opened(Set<Damage.Kind> without, boolean inPart, boolean hasData, boolean hasMetDamage) {
    openedInPart = inPart;
    lost = Set.copyOf(without);
    readable = hasData;
    frozen = hasMetDamage;
  }

  /** The parts that could not be opened; empty ones in memory stand in for them. */
  public Set<Damage.Kind> lost() {
    return lost;
  }

  /** Whether the stable store or the oplog could not be opened. */
  public boolean isLost() {
    return lost.contains(Damage.Kind.STORE) || lost.contains(Damage.Kind.OPLOG);
  }

  /** Whether damage has kept the stable store or the oplog from being opened as usual. */
  public boolean isOpenedInPart() {
    return openedInPart;
  }

  /** Whether the engine shows a state that the data once had, whatever is lost. */
  public boolean isReadable() {
    return readable;
  }

  /** Whether a change has met damage, so that the data can be read but change no more. */
  public boolean isFrozen() {
    return frozen;
  }

  /** Whether only a copy or a restart lets the data change again. */
  public boolean isStuck() {
    return frozen || isLost();
  }

  void freeze() {
    frozen = true;
  }

  /** The newest entry that this member may have acknowledged before its oplog was replaced. */
  public OpTime promised() {
    return promised;
  }

  synchronized void promise(OpTime entry) {
    if (entry.isAfter(promised)) {
      promised = entry;
    }
  }

  /** Forgets a promise that an oplog with this last entry keeps by itself. */
  public synchronized void keptBy(OpTime last) {
    if (!promised.isAfter(last)) {
      promised = OpTime.NULL;
    }
  }

  public Healing healing() {
    return healing;
  }

  public void healing(Healing now) {
    healing = now;
  }

  /** The members that comparisons have found to differ, and which are therefore poor sources. */
  public List<String> odd() {
    return odd;
  }

  public void odd(List<String> hosts) {
    odd = hosts;
  }

  /** How often damaged data were replaced since the node started. */
  public AtomicLong healings() {
    return healings;
  }
}
