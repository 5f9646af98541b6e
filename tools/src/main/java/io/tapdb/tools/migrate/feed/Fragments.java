// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.tools.migrate.side.Bsons;
import java.util.ArrayList;
import java.util.List;

/** Joins the fragments into which an origin has split events that were too large for a reply. */
final class Fragments {
  private static final String SPLIT = "splitEvent";

  /** The fields of an event whose last fragment has not come yet, or null. */
  private DocWriter begun;

  /** The events that are whole after that batch. Joined ones have no resume token. */
  List<Doc> join(List<Doc> batch) {
    List<Doc> events = new ArrayList<>(batch.size());
    for (Doc each : batch) {
      Doc split = Bsons.part(each, SPLIT);
      if (split.isEmpty()) {
        events.add(each);
        continue;
      }
      begun = (begun == null ? new DocWriter() : begun).copyAllBut(each, "_id", SPLIT);
      if (Bsons.number(split, "fragment") == Bsons.number(split, "of")) {
        events.add(begun.build());
        begun = null;
      }
    }
    return events;
  }

  /** Whether an event has come only in part. */
  boolean isWithinEvent() {
    return begun != null;
  }
}
