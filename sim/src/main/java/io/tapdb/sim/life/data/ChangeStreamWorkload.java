// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.data;

import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Doc;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Guarantee;
import io.tapdb.sim.life.model.Reply;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Streams that begin and resume on any member: one for the whole life, and many short ones. */
final class ChangeStreamWorkload extends CollectionWorkload {
  private static final int HISTORY_LOST = 286;

  private final ChangeHistory history = new ChangeHistory(this::fail);
  private final Watcher longLived = new Watcher();
  private final Watcher shortLived = new Watcher();
  private String lastPrimary;
  private long lastWrite;

  ChangeStreamWorkload(Deployment deployment) {
    super(deployment, "watched", Feature.CHANGE_STREAMS, Guarantee.CHANGE_STREAMS);
    this.lastPrimary = anyHost();
    addLoop(10_000, done -> write(random.nextBoolean(), done));
    addLoop(8000, longLived::poll);
    addLoop(
        20_000,
        done -> {
          if (shortLived.hasReached(1)) {
            shortLived.unsubscribe();
          }
          shortLived.poll(done);
        });
  }

  @Override
  public void setUp() {
    populate(Stream.of(json("{_id: 0, version: 0}")));
  }

  private Doc nextWrite(String concern) {
    return json(
        "{findAndModify: '%s', query: {_id: 0}, new: true, %s,"
            + " update: {$inc: {version: 1}, $set: {write: %d}}}",
        collection, concern, ++lastWrite);
  }

  private void write(boolean byMajority, Runnable done) {
    if (byMajority) {
      client.send(DATABASE, nextWrite(MAJORITY), finishing(done, this::committed));
    } else {
      client.send(DATABASE, nextWrite(W1), reply -> done.run());
    }
  }

  private void committed(Reply reply) {
    lastPrimary = reply.host();
    history.committed(reply.number("value.version"), reply.number("value.write"));
  }

  @Override
  void verifyQuiescent(Reply latest) {
    long version = latest.number("cursor.firstBatch.0.version");
    history.committed(version, latest.number("cursor.firstBatch.0.write"));
    long next = version + 1;
    for (Watcher watcher : List.of(longLived, shortLived)) {
      repeatUntil(
          "show a new change",
          () -> watcher.hasReached(next),
          done -> write(true, () -> watcher.poll(done)));
    }
    history.checkStarts();
  }

  /** The timestamp with which a resume token begins. */
  private static long timeOf(Doc token) {
    String hex = token.get("_data").string().replaceFirst("^82", "");
    return Long.parseUnsignedLong(hex.substring(0, 16), 16);
  }

  /** A program that follows the collection, and keeps its resume token. */
  private final class Watcher {
    private ChangeHistory.@Nullable Subscription subscription;
    private Doc token = Doc.EMPTY;

    /** The last batch of the open cursor. */
    private @Nullable Reply cursor;

    boolean hasReached(long version) {
      return subscription != null && subscription.last() >= version;
    }

    void poll(Runnable done) {
      if (random.nextInt(6) == 0) {
        closeCursor();
      }
      Consumer<Reply> then = reply -> consume(reply, done);
      if (cursor != null) {
        Doc getMore = concat(getMore(cursor, random.nextInt(1, 20)), json("{maxTimeMS: 500}"));
        client.send(cursor.host(), DATABASE, getMore, then);
      } else if (subscription != null) {
        String option = random.nextBoolean() ? "resumeAfter" : "startAfter";
        client.send(anyHost(), DATABASE, watch(json("{%s: %s}", option, token)), then);
      } else {
        subscribe(done);
      }
    }

    private Doc watch(Doc options) {
      return json(
          "{aggregate: '%s', pipeline: [{$changeStream: %s}], cursor: {batchSize: %d}, %s}",
          collection, options, random.nextInt(10), ANY_MEMBER);
    }

    /** Writes without waiting for the stream to open. Either request may be the first to arrive. */
    private void subscribe(Runnable done) {
      String host = random.nextBoolean() ? lastPrimary : anyHost();
      Doc write = nextWrite(MAJORITY);
      long concurrent = lastWrite;
      Consumer<Reply> written = ifOk(() -> {}, ChangeStreamWorkload.this::committed);
      Consumer<Reply> opened =
          ifOk(
              done,
              reply -> {
                long sentBefore = lastWrite;
                subscription = history.subscribe(each -> each == concurrent || each > sentBefore);
                consume(reply, done);
              });
      if (random.nextBoolean()) {
        client.pipeline(host, DATABASE, watch(Doc.EMPTY), opened, write, written);
      } else {
        client.pipeline(host, DATABASE, write, written, watch(Doc.EMPTY), opened);
      }
    }

    private void consume(Reply reply, Runnable done) {
      cursor = hasMore(reply) ? reply : null;
      if (succeeded(reply)) {
        reply.batch().forEach(event -> show(reply.host(), event));
        if (reply.batch().isEmpty() || random.nextBoolean()) {
          token = reply.get("cursor.postBatchResumeToken").doc();
        }
      } else if (reply.code() == HISTORY_LOST) {
        unsubscribe();
        requireTruncatedOplog(reply, done);
        return;
      }
      done.run();
    }

    private void show(String host, Doc event) {
      token = event.get("_id").doc();
      // a stream on a stale member may begin before the document's insert
      if (!event.get("operationType").string().equals("insert")) {
        Doc fields = event.get("updateDescription").doc().get("updatedFields").doc();
        Objects.requireNonNull(subscription)
            .shown(host, fields.get("version").int32(), fields.get("write").int32());
        reached();
      }
    }

    private void requireTruncatedOplog(Reply refusal, Runnable done) {
      Doc oldest = json("{find: 'oplog.rs', limit: 1, projection: {ts: 1}, %s}", ANY_MEMBER);
      client.send(
          refusal.host(),
          "local",
          oldest,
          finishing(
              done,
              reply -> {
                if (reply.batch().stream()
                    .anyMatch(
                        entry ->
                            Long.compareUnsigned(entry.get("ts").int64(), timeOf(token)) < 0)) {
                  fail(
                      "the oplog begins at "
                          + reply.batch()
                          + ", before "
                          + token
                          + ", but "
                          + refusal);
                }
              }));
    }

    void unsubscribe() {
      closeCursor();
      subscription = null;
    }

    private void closeCursor() {
      if (cursor != null) {
        Doc kill =
            json(
                "{killCursors: '%s', cursors: [{$numberLong: '%d'}]}",
                collection, cursor.number("cursor.id"));
        client.send(cursor.host(), DATABASE, kill, reply -> {});
        cursor = null;
      }
    }
  }
}
