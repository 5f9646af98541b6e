// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.move;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.data.CopyWorkers;
import io.tapdb.tools.migrate.data.Range;
import io.tapdb.tools.migrate.state.Copy;
import io.tapdb.tools.migrate.state.Refusal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link Copy} while a process works on it, with its definitions as they were last listed. */
final class Carried {
  /** What happens to the changes of its documents. */
  enum Flow {
    FOLLOWING,
    /** They are skipped, since the target has refused one. */
    STALLED,
    /** They are applied again, while the copy repairs what was skipped. */
    REPAIRING
  }

  final String key;
  final long size;
  final AtomicLong bytes;
  final AtomicLong documents;

  /** At the origin; null until that is listed. */
  CollectionDefinition definition;

  /** At the target. */
  CollectionDefinition present;

  /** Null until it is divided. */
  List<CopyWorkers.Portion> portions;

  long readAt;
  List<Doc> missingIndexes = List.of();
  Flow flow = Flow.FOLLOWING;

  /** Whether the target could not rename or replace it, so that no repair can begin. */
  boolean isBlocked;

  Carried(Copy copy, CollectionDefinition present) {
    this.present = present;
    key = copy.key();
    size = copy.size();
    bytes = new AtomicLong(copy.bytes());
    documents = new AtomicLong(copy.documents());
    readAt = copy.readAt();
    if (copy.rest() != null) {
      divide(copy.rest());
    }
  }

  void divide(List<Range> ranges) {
    portions = ranges.stream().map(CopyWorkers.Portion::new).toList();
  }

  Refusal.Subject subject() {
    return Refusal.Subject.documents(key);
  }

  boolean isStalled() {
    return flow == Flow.STALLED;
  }

  boolean isInRepair() {
    return flow == Flow.REPAIRING;
  }

  /** Unlike the ranges of a copy, one open range also has the target's documents after the last. */
  void beginRepair() {
    flow = Flow.REPAIRING;
    if (definition.isSeries()) {
      portions = null;
    } else if (!definition.isView()) {
      divide(List.of(Range.ALL));
    }
  }

  boolean isCopied() {
    return portions != null && portions.stream().allMatch(each -> each.rest() == null);
  }

  boolean isSettled(long position) {
    return isCopied() && !isAfter(readAt, position);
  }

  Copy stored() {
    List<Range> rest =
        portions == null
            ? null
            : portions.stream().map(CopyWorkers.Portion::rest).filter(Objects::nonNull).toList();
    return new Copy(key, present.key(), rest, readAt, size, bytes.get(), documents.get());
  }
}
