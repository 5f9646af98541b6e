// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.data.NoteFile;
import io.tapdb.replica.port.NodePorts;
import java.util.ArrayList;
import java.util.List;

/** Remembers the healings of the last 24 hours, also over a restart. */
final class HealingBudget {
  private static final long DAY_MILLIS = 86_400_000;

  private final NodePorts ports;
  private final NoteFile file;
  private List<Long> times;

  HealingBudget(NodePorts ports) {
    this.ports = ports;
    this.file = new NoteFile("HEALINGS", ports);
  }

  /** How many there were. */
  int spent() {
    return recent().size();
  }

  private List<Long> recent() {
    if (times == null) {
      times = new ArrayList<>();
      Value stored = file.read().get("at");
      if (stored.isArray()) {
        FieldCursor each = stored.doc().fields();
        while (each.next()) {
          times.add(each.value().int64());
        }
      }
    }
    long now = ports.clock().millis();
    times.removeIf(at -> Math.abs(now - at) > DAY_MILLIS);
    return times;
  }

  /** Counts one more. */
  void spend() {
    recent().add(ports.clock().millis());
    DocWriter content = new DocWriter().openArray("at");
    times.forEach(at -> content.add(Value.date(at)));
    file.write(content.close().build());
  }
}
