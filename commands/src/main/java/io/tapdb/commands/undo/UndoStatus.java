// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.undo;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Undo;
import io.tapdb.engine.undo.log.UndoBudget;
import io.tapdb.engine.undo.log.UndoSettings;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.ProcessFacts;

/** Says what is kept for an undo, and how far back that really reaches. */
public record UndoStatus(NodeData data, ProcessFacts process) {
  /** The room on the node's disk. */
  public UndoBudget.Disk disk() {
    ProcessFacts.Disk disk = process.disk();
    return new UndoBudget.Disk(disk.totalBytes(), disk.totalBytes() - disk.usedBytes());
  }

  public DocWriter write(DocWriter into) {
    Undo undo = data.engine().undo();
    UndoSettings settings = undo.settings();
    into.put("enabled", settings.enabled());
    if (settings.enabled()) {
      Undo.Kept kept = undo.kept();
      into.putDate("reachesBackTo", settings.firstSecond(kept.reach()) * 1000);
      into.put("seconds", settings.seconds());
      into.put("bytes", kept.bytes()).put("maxBytes", UndoBudget.limit(settings, disk()));
    }
    return into;
  }
}
