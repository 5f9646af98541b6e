// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Set;
import java.util.TreeSet;

/** How a client interprets replies. */
final class Replies {
  static final int WRITE_CONFLICT = 112;

  private static final int COMMAND_NOT_FOUND = 59;
  private static final int NOT_IMPLEMENTED = 238;
  private static final int DUPLICATE_KEY = 11000;

  /** Errors that mean the command was not started. */
  private static final Set<Integer> NOT_BEGUN =
      new TreeSet<>(java.util.List.of(10107, 13435, 13436, 94, 91));

  private Replies() {}

  static boolean isOk(Doc reply) {
    return reply.get("ok").isNumber() && Numbers.toLong(reply.get("ok")) == 1;
  }

  static int code(Doc reply) {
    return reply.get("code").isNumber() ? (int) Numbers.toLong(reply.get("code")) : 0;
  }

  /** Whether the command succeeded and its write concern was satisfied. */
  static boolean isDone(Doc reply) {
    return isOk(reply) && !reply.has("writeErrors") && !reply.has("writeConcernError");
  }

  /** Whether the member is not the primary. */
  static boolean isRefusedForNow(Doc reply) {
    return !isOk(reply) || reply.has("writeConcernError");
  }

  /** Whether the command has certainly changed nothing. */
  static boolean isWithoutEffect(Doc reply) {
    if (!isOk(reply)) {
      return NOT_BEGUN.contains(code(reply));
    }
    return reply.has("writeErrors")
        && code(reply.get("writeErrors").doc().get("0").doc()) == DUPLICATE_KEY;
  }

  /** Whether a retryable write may be sent again to learn its outcome. */
  static boolean mayBeSentAgain(Doc reply) {
    return hasLabel(reply, "RetryableWriteError")
        || hasLabel(reply, "UnknownTransactionCommitResult")
        || NOT_BEGUN.contains(code(reply));
  }

  /** Whether a member of the set has an old version that does not support the command. */
  static boolean isUnsupported(Doc reply) {
    return code(reply) == NOT_IMPLEMENTED || code(reply) == COMMAND_NOT_FOUND;
  }

  /** Whether a transaction has failed and may succeed if it is run again. */
  static boolean isTransient(Doc reply) {
    return hasLabel(reply, "TransientTransactionError");
  }

  private static boolean hasLabel(Doc reply, String name) {
    Value labels = reply.get("errorLabels");
    return labels.isArray() && labels.doc().values(Value::string).contains(name);
  }

  static long count(Doc reply, String field) {
    return reply.get(field).isNumber() ? Numbers.toLong(reply.get(field)) : 0;
  }
}
