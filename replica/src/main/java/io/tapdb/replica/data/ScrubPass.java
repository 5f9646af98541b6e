// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One pass over the files of a node in search of damage, finished or not.
 *
 * @param requested whether an operator has asked for it
 * @param reached the last file that it has finished; null if there is none
 * @param endedMillis 0 until it has ended
 * @param damaged the first files that it has found damaged
 */
public record ScrubPass(
    boolean requested,
    long beganMillis,
    long endedMillis,
    FileName reached,
    long bytes,
    List<FileName> damaged) {
  private static final int MAX_DAMAGED = 100;

  /** A file of a node. */
  public record FileName(Damage.Kind kind, String name) {
    private Doc toDoc() {
      return new DocWriter().put("kind", kind.shown()).put("file", name).build();
    }

    /** Null for a kind of a later version. */
    private static FileName parse(Doc stored) {
      return Arrays.stream(Damage.Kind.values())
          .filter(kind -> kind.shown().equals(stored.get("kind").string()))
          .map(kind -> new FileName(kind, stored.get("file").string()))
          .findFirst()
          .orElse(null);
    }
  }

  /** A pass that has read nothing yet. */
  public static ScrubPass begin(boolean requested, long nowMillis) {
    return new ScrubPass(requested, nowMillis, 0, null, 0, List.of());
  }

  /** The pass after it has read more bytes. */
  public ScrubPass plus(long read) {
    return new ScrubPass(requested, beganMillis, endedMillis, reached, bytes + read, damaged);
  }

  /** The pass after it has finished a file. */
  public ScrubPass after(FileName file, boolean isDamaged) {
    List<FileName> all =
        isDamaged && damaged.size() < MAX_DAMAGED
            ? Stream.concat(damaged.stream(), Stream.of(file)).toList()
            : damaged;
    return new ScrubPass(requested, beganMillis, endedMillis, file, bytes, all);
  }

  /** The pass after its last file. */
  public ScrubPass end(long nowMillis) {
    return new ScrubPass(requested, beganMillis, nowMillis, null, bytes, damaged);
  }

  /** As it is stored and shown. */
  public Doc toDoc() {
    return new DocWriter()
        .put("requested", requested)
        .put("began", Value.date(beganMillis))
        .put("ended", endedMillis == 0 ? Value.MISSING : Value.date(endedMillis))
        .put("reached", reached == null ? Value.MISSING : Value.of(reached.toDoc()))
        .put("bytes", bytes)
        .put("damagedFiles", damaged.size())
        .putDocs("damaged", damaged.stream().map(FileName::toDoc).toList())
        .build();
  }

  /** Null if the value is missing. */
  static ScrubPass parse(Value value) {
    if (!value.isDocument()) {
      return null;
    }
    Doc stored = value.doc();
    return new ScrubPass(
        stored.get("requested").bool(),
        stored.get("began").int64(),
        stored.has("ended") ? stored.get("ended").int64() : 0,
        stored.has("reached") ? FileName.parse(stored.get("reached").doc()) : null,
        stored.get("bytes").int64(),
        stored.get("damaged").doc().values(each -> FileName.parse(each.doc())).stream()
            .filter(Objects::nonNull)
            .toList());
  }
}
