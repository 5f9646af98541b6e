// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

/** A host's data directory as it was at one moment, to be put back once. */
public final class DiskSnapshot {
  private final SimMember host;
  private final HostDisks disks;

  /** Takes it now, whether the node runs or not. */
  public DiskSnapshot(SimMember host) {
    this.host = host;
    this.disks = host.disks().snapshot();
  }

  /** Puts it in place, while no node runs. */
  public void restore() {
    host.replace(disks);
  }
}
