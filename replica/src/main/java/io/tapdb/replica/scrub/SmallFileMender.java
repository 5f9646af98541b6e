// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.scrub;

import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.data.SmallFileRepair;
import io.tapdb.replica.level.DirectoryMark;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.NodePorts;
import java.io.IOException;

/** Rewrites the small files that a scrub finds damaged: a running member knows their content. */
public record SmallFileMender(NodePorts ports, DamageRecord damage, Parameters parameters) {
  public void start() {
    damage.listen(
        found -> {
          if (found.kind() == Damage.Kind.MEMBER_FILE && parameters.maxHealingsPerDay.get() > 0) {
            ports.workers().reserve().execute(() -> mend(found));
          }
        });
  }

  private void mend(Damage found) {
    try {
      if (found.file().equals(DirectoryMark.FILE)) {
        ports.stores().mark().rewrite();
      } else {
        WatchedDisk.of(ports.oplogDisk()).rewrite(found.file());
      }
    } catch (IOException failed) {
      // it stays on record, and the next start mends it from its twin
      return;
    }
    damage.forget(found::equals);
    SmallFileRepair.report(found.file(), ports.log());
  }
}
