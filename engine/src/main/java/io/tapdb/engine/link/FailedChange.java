// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/**
 * A change that a link could not make.
 *
 * @param task the number of its task
 * @param namespace the collection at the target
 * @param id the {@code _id} of the document; missing for a definition, or if it is very long
 * @param code the error code
 * @param reason the error message, shortened if it is very long
 * @param millis when it failed
 */
public record FailedChange(
    long task, String namespace, Value id, int code, String reason, long millis) {
  private static final int MAX_ID_BYTES = 1024;
  private static final int MAX_REASON_CHARS = 1000;

  /** Bounds the size, since a row keeps a list of these. */
  public FailedChange {
    id = id.isMissing() || id.length() > MAX_ID_BYTES ? Value.MISSING : id.detached();
    if (reason.length() > MAX_REASON_CHARS) {
      int half = MAX_REASON_CHARS / 2 - 2;
      reason = reason.substring(0, half) + " … " + reason.substring(reason.length() - half);
    }
  }

  /** As rows and reports show it. */
  public Doc encode() {
    return new DocWriter()
        .put("task", task)
        .put("ns", namespace)
        .put("_id", id)
        .put("code", code)
        .put("reason", reason)
        .putDate("time", millis)
        .build();
  }

  /** Reads what {@link #encode} has written. */
  public static FailedChange decode(Doc change) {
    return new FailedChange(
        change.get("task").int64(),
        change.get("ns").string(),
        change.get("_id"),
        change.get("code").int32(),
        change.get("reason").string(),
        change.get("time").int64());
  }
}
