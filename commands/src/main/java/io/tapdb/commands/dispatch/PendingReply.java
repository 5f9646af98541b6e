// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.slow.Secrets;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The one reply that ends an {@link Invocation}: gathers what the steps add to it, and sends it
 * once. Safe for many threads.
 */
final class PendingReply {
  /** Expected bytes of the last fields of a reply: {@code ok} and the times. */
  private static final int END_BYTES = 192;

  private final Invocation invocation;
  private final Invocation.Consumer end;
  private final AtomicBoolean claimed = new AtomicBoolean();
  private volatile boolean wrote;
  private volatile boolean concernErrorGiven;
  private volatile boolean includesTimes;
  private volatile boolean showsCommittedOnly;
  private volatile Doc addition = Doc.EMPTY;
  private volatile Proof proof;
  private volatile OpTime acknowledged = OpTime.NULL;

  /** A condition that has to hold before a read may reply. */
  interface Proof {
    /**
     * Starts the check.
     *
     * @param shown called once, with null or the reason why the condition does not hold
     */
    void verify(Consumer<TapdbException> shown);
  }

  PendingReply(Invocation invocation, Invocation.Consumer end) {
    this.invocation = invocation;
    this.end = end;
  }

  void noteWritten() {
    wrote = true;
  }

  /** Whether it has to tell of a write, or is being sent. */
  boolean isCommitted() {
    return wrote || claimed.get();
  }

  /** Sets a condition for a successful reply. */
  void proof(Proof needed) {
    proof = needed;
  }

  /** Adds fields to a successful reply. */
  void add(Doc fields) {
    Doc before = addition;
    addition = before.isEmpty() ? fields : new DocWriter().copyAll(before).copyAll(fields).build();
  }

  /** Adds the error of the write concern with the labels that its code implies. */
  void addConcernError(Doc field, int code) {
    DocWriter fields = new DocWriter(field.length() + 64).copyAll(field);
    ErrorLabels.write(invocation, code, true, fields);
    addConcernError(fields.build());
  }

  /**
   * Adds the error of the write concern, which does not make the reply a failure. Only the first
   * one counts.
   *
   * @param fields the error and its labels
   */
  void addConcernError(Doc fields) {
    if (!concernErrorGiven) {
      concernErrorGiven = true;
      add(fields);
    }
  }

  /** Includes the cluster time and the operation time. */
  void includeTimes() {
    includesTimes = true;
  }

  boolean includesTimes() {
    return includesTimes;
  }

  void showsCommittedOnly() {
    showsCommittedOnly = true;
  }

  boolean isCommittedOnly() {
    return showsCommittedOnly;
  }

  void acknowledges(OpTime at) {
    acknowledged = at;
  }

  /**
   * The last entry that a write has made or, if it ended by changing nothing, relied on. It is
   * {@link OpTime#NULL} for a read, and for a write that is not in the oplog.
   */
  OpTime acknowledged() {
    return acknowledged;
  }

  /** True for the first caller only, who then calls {@link #succeed} or {@link #fail}. */
  boolean claim() {
    return claimed.compareAndSet(false, true);
  }

  /** Sends a reply that has all fields already, also {@code ok}, unless another came first. */
  void sendAsIs(DocWriter reply) {
    if (claim()) {
      send(reply, null);
    }
  }

  /** Sends these fields and {@code ok: 1}, once the proof is given. */
  void succeed(DocWriter fields) {
    Proof needed = proof;
    if (needed == null) {
      sendOk(fields);
      return;
    }
    invocation.holdUntilReply(fields.size());
    needed.verify(
        why -> {
          if (why == null) {
            sendOk(fields);
          } else {
            fail(why);
          }
        });
  }

  private void sendOk(DocWriter fields) {
    fields.ensureCapacity(END_BYTES + addition.length()).put("ok", 1.0).copyAll(addition);
    send(fields, null);
  }

  void fail(TapdbException cause) {
    TapdbException failure = end.told(invocation, cause);
    DocWriter reply =
        new DocWriter()
            .put("ok", 0.0)
            .put("errmsg", Secrets.hide(failure.getMessage()))
            .put("code", failure.code().code())
            .put("codeName", failure.code().codeName())
            .copyAll(failure.details())
            .put("writeConcernError", addition.get("writeConcernError"));
    ErrorLabels.write(invocation, failure.code().code(), wrote, reply);
    send(reply, failure);
  }

  private void send(DocWriter reply, TapdbException failure) {
    end.complete(invocation, reply);
    end.ended(invocation, reply.build(), failure);
  }
}
