// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.oplog.DiskFullException;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What gives way to the data of another member.
 *
 * @param store whether the stable store is given up
 * @param log whether the oplog is given up, whatever it holds
 * @param durabilityFloor the newest entry that this member may have acknowledged, and no longer has
 *     then
 */
public record Replacement(boolean store, boolean log, OpTime durabilityFloor) {
  /** Sets the damaged files aside, while the data are closed. */
  void setAside(NodePorts ports, DamageRecord damage) throws IOException {
    List<Damage> mended = damage.all().stream().filter(this::mends).toList();
    Set<String> parts = new TreeSet<>(log ? Set.of("oplog") : Set.of());
    Set<String> files = new TreeSet<>();
    for (Damage each : mended) {
      parts.add(directory(each.kind()));
      files.add(directory(each.kind()) + "/" + each.file());
    }
    if (!parts.isEmpty()) {
      ports.stores().setAside(parts, files);
    }
    if (parts.contains(directory(Damage.Kind.LOCAL_STORE))) {
      ports.stores().discardLocalStore();
    }
  }

  /** Makes the change, after {@link #setAside}. */
  void make(
      NodePorts ports,
      NodeSettings settings,
      DamageRecord damage,
      Oplog old,
      NodeData.Change change)
      throws IOException {
    if (log) {
      old.close();
      try (Oplog fresh = newLog(ports, settings)) {
        change.make(fresh);
      }
    } else {
      change.make(old);
    }
    damage.forget(this::mends);
    damage.forgetSuspects();
  }

  private static Oplog newLog(NodePorts ports, NodeSettings settings) throws IOException {
    try {
      Oplog.discard(ports.oplogDisk());
      return Oplog.open(ports.oplogDisk(), settings.oplog(), OpTime.NULL);
    } catch (DiskFullException full) {
      throw new NoRoomForLogException(full);
    }
  }

  private boolean mends(Damage damage) {
    return damage.kind() == Damage.Kind.OPLOG
        ? log
        : store && damage.kind() != Damage.Kind.MEMBER_FILE;
  }

  private static String directory(Damage.Kind kind) {
    return switch (kind) {
      case STORE -> "base";
      case LOCAL_STORE -> "local";
      case OPLOG, MEMBER_FILE -> "oplog";
    };
  }
}
