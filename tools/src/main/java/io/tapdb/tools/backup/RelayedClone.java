// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.links.feed.CopiedReader;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSubject;
import io.tapdb.tools.definitions.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Has a set clone one collection from a source that only this tool reaches, by carrying the set's
 * requests to the source and the answers back. The set keeps the position, so after a failover of
 * either side the same exchange simply goes on.
 */
final class RelayedClone {
  private static final int CONFLICT_TRIES = 80;
  private static final long CANCEL_MILLIS = 3000;

  /** The set lets another restore take the target after five seconds without a word. */
  private static final long REMINDER_MILLIS = 2000;

  private final Endpoint source;
  private final Endpoint target;
  private final Namespace origin;
  private final Doc request;
  private volatile boolean isCancelled;
  private final ScheduledThreadPoolExecutor reminders =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("reminder").factory());
  private Value begun;
  private List<CopiedReader> readers = List.of();
  private Value finishedAt = Value.MISSING;

  /**
   * Prepares the clone.
   *
   * @param target is used by two threads
   * @param options further fields of {@code cloneCollection}
   * @param begun the time of {@code $$NOW}; missing for the target's present time
   */
  RelayedClone(
      Endpoint source,
      Endpoint target,
      Map.Entry<Namespace, Namespace> names,
      Doc options,
      Value begun) {
    this.source = source;
    this.target = target;
    this.origin = names.getKey();
    this.begun = begun;
    reminders.setRemoveOnCancelPolicy(true);
    this.request =
        new DocWriter()
            .put("_cloneRelay", names.getValue().toString())
            .put("from", origin.toString())
            .put("relay", UUID.randomUUID().toString())
            .copyAll(options)
            .build();
  }

  /** The time of {@code $$NOW}, once the clone has run. */
  Value begun() {
    return begun;
  }

  /** The timestamp of the entry that gave the copy its name; missing if the set has not said it. */
  Value finishedAt() {
    return finishedAt;
  }

  /** The named readers of the origin, once the clone has run. */
  List<CopiedReader> readers() {
    return readers;
  }

  /**
   * Returns the reply of {@code cloneCollection}; Ctrl-C has the set remove the unfinished copy.
   */
  Doc run(Terminal terminal) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Thread onSignal =
        new Thread(
            () -> {
              isCancelled = true;
              ended.completeOnTimeout(false, CANCEL_MILLIS, TimeUnit.MILLISECONDS).join();
            });
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      return relay(terminal);
    } finally {
      reminders.shutdownNow();
      ended.complete(true);
      try {
        Runtime.getRuntime().removeShutdownHook(onSignal);
      } catch (IllegalStateException exiting) {
        // the hook is running
      }
    }
  }

  private Doc relay(Terminal terminal) {
    Doc reply = open();
    begun = reply.get("begun").detached();
    while (!reply.has("result") && reply.get("totalBytes").int64() == 0) {
      reply = exchange(reply);
    }
    long total = reply.get("totalBytes").int64();
    try (Bar bar = terminal.bar(total)) {
      while (!reply.has("result")) {
        bar.moveTo(Math.min(total, reply.get("readBytes").int64()));
        reply = exchange(reply);
      }
      bar.finish();
    }
    finishedAt = reply.get("finishedAt").detached();
    return reply.get("result").doc();
  }

  /** A restore whose tool was killed gives way after a few seconds. */
  private Doc open() {
    for (int tries = 1; ; tries++) {
      try {
        return exchange(Doc.EMPTY);
      } catch (TapdbException refused) {
        if (refused.code() != ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS
            || tries == CONFLICT_TRIES) {
          throw refused;
        }
        SetEndpoint.pause();
      }
    }
  }

  private Doc exchange(Doc last) {
    DocWriter next = new DocWriter().copyAll(request).put("begun", begun);
    if (isCancelled) {
      next.put("cancel", true);
    } else if (last.has("ask")) {
      return carry(last.get("ask").doc(), next.put("round", last.get("round")).build());
    }
    return target.run("admin", next.build());
  }

  /** Whether a command only tells the set that a round is on its way. */
  static boolean isReminder(Doc command) {
    return command.has("round") && !command.has("answer");
  }

  /** A round may be on a narrow line for long, and the set must not take the tool for dead. */
  private Doc carry(Doc asked, Doc reminder) {
    Future<?> reminding =
        reminders.scheduleWithFixedDelay(
            () -> remind(reminder), REMINDER_MILLIS, REMINDER_MILLIS, TimeUnit.MILLISECONDS);
    try {
      Doc answer = answer(asked);
      // without room for the end of the request, the round would be copied again
      DocWriter round = new DocWriter().copyAll(reminder).ensureCapacity(answer.length() + 64);
      return target.run("admin", round.put("answer", answer).build());
    } finally {
      reminding.cancel(false);
    }
  }

  private void remind(Doc reminder) {
    try {
      var unused = target.run("admin", reminder);
    } catch (TapdbException failed) {
      // the round itself meets the same failure, and reports it
    }
  }

  /** The source is used with this user's privileges, so the target gets nothing else of it. */
  private Doc answer(Doc asked) {
    FeedRequest round = FeedRequest.parse(asked);
    if (!(round.subject() instanceof FeedSubject.OneCollection one)
        || !one.namespace().equals(origin)) {
      throw new TapdbException(ErrorCode.PROTOCOL_ERROR, "the set asks for more than " + origin);
    }
    try {
      Doc answer = source.run("admin", round.toDoc());
      readers = CopiedReader.in(answer);
      return answer;
    } catch (TapdbException failure) {
      return new DocWriter()
          .put("code", failure.code().code())
          .put("errmsg", failure.getMessage())
          .build();
    }
  }
}
