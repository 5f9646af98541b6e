// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import static io.tapdb.document.TimestampOrder.later;

import io.tapdb.document.TimestampOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A client with one change stream at a time. It reads at random intervals, gives its cursor up now
 * and then, and resumes on any member: after an event or after the place of a batch.
 */
public final class Watcher {
  private static final long TIMEOUT_MILLIS = 12_000;
  private static final long LONGEST_THOUGHT_MILLIS = 400;
  private static final long LONGEST_ABSENCE_MILLIS = 20_000;
  private static final long LONGEST_WAIT_MILLIS = 3000;
  private static final int DROPPED_PERCENT = 10;
  private static final int ABSENT_PERCENT = 2;
  private static final int MAX_EVENTS = 12;
  private static final int HISTORY_LOST = 286;
  private static final int NOBODY = -1;

  private final WatchWorld world;
  private final CommittedLog log;
  private final StreamIsHistory book;
  private final ProcessRun run;
  private Scope scope;
  private int host = NOBODY;
  private long cursor;

  /** Where the client continues; null for a new stream. */
  private String place;

  /** Changes up to there are older than the stream; null if it was resumed. */
  private String openedAt;

  /** The places behind the events of the last batch. */
  private final List<String> events = new ArrayList<>();

  /** A watcher at its place in the network. */
  Watcher(WatchWorld world, CommittedLog log, StreamIsHistory book) {
    this.world = world;
    this.log = log;
    this.book = book;
    this.run = new ProcessRun(world.network().addCaller(), 1);
    this.scope = anyScope();
  }

  ProcessRun run() {
    return run;
  }

  private Scope anyScope() {
    return switch (world.random().nextInt(7)) {
      case 0 -> new Scope(null, null);
      case 1 -> new Scope("test", null);
      case 2 -> new Scope("test", "strict");
      case 3 -> new Scope("test", "other");
      case 4 -> new Scope(WatchedWrites.DATABASE, null);
      default -> new Scope(WatchedWrites.DATABASE, WatchedWrites.COLLECTION);
    };
  }

  /** Continues after a random pause. */
  void begin() {
    boolean absent = world.random().nextInt(100) < ABSENT_PERCENT;
    long longest = absent ? LONGEST_ABSENCE_MILLIS : LONGEST_THOUGHT_MILLIS;
    world.timeline().afterMillis(world.random().nextLong(1, longest), run, this::act);
  }

  private void act() {
    if (cursor != 0 && world.random().nextInt(100) < DROPPED_PERCENT) {
      drop();
    }
    if (cursor == 0) {
      open();
    } else {
      readOn();
    }
  }

  /** Gives up the cursor, and perhaps continues after an event in the middle of the last batch. */
  private void drop() {
    cursor = 0;
    if (!events.isEmpty() && world.random().nextBoolean()) {
      place = events.get(world.random().nextInt(events.size()));
    }
  }

  private void open() {
    int next = world.anyHost();
    String from = place;
    ProcessRun process = world.host(next).listener();
    send(
        next,
        scope.database() == null ? "admin" : scope.database(),
        StreamRequests.open(scope, from, batchSize()),
        reply -> {
          // a process that was started meanwhile has another log, and not this cursor
          if (process != null && process == world.host(next).listener()) {
            opened(next, from, reply);
          }
          begin();
        });
  }

  private int batchSize() {
    return world.random().nextInt(MAX_EVENTS);
  }

  private void opened(int next, String from, Doc reply) {
    SimMember member = world.host(next);
    if (WatchWorld.code(reply) == HISTORY_LOST && from != null) {
      lost(member);
    } else if (WatchWorld.isOk(reply)) {
      if (from != null) {
        countResumption(next != host);
        openedAt = null;
      } else {
        // what was written after the request arrived may be in the first batch already
        List<Doc> first = reply.get("cursor").doc().get("firstBatch").doc().documents();
        place =
            first.isEmpty()
                ? StreamRequests.place(reply)
                : Places.before(StreamIsHistory.token(first.getFirst()));
        openedAt = Places.behind(member.log().last().timestamp());
      }
      host = next;
      take(reply, "firstBatch");
    }
  }

  private void countResumption(boolean elsewhere) {
    world.coverage().count(Coverage.Event.STREAM_RESUMED);
    if (elsewhere) {
      world.coverage().count(Coverage.Event.RESUMED_ELSEWHERE);
    }
    if (events.isEmpty() && !Places.isEnd(place)) {
      world.coverage().count(Coverage.Event.IDLE_RESUMED);
    }
  }

  private void lost(SimMember member) {
    world.coverage().count(Coverage.Event.HISTORY_LOST);
    if (member.isRunning() && !member.log().first().equals(OpTime.NULL)) {
      long last = member.log().last().timestamp();
      book.lost(
          this + " on " + member,
          scope,
          place,
          member.log().first().timestamp(),
          last == log.history().last());
    }
    cursor = 0;
    if (world.random().nextBoolean()) {
      // another member may have more history
      return;
    }
    place = null;
    events.clear();
    scope = anyScope();
  }

  private void readOn() {
    long wait = world.random().nextLong(1, LONGEST_WAIT_MILLIS);
    send(
        host,
        scope.database() == null ? "admin" : scope.database(),
        StreamRequests.readOn(scope, cursor, batchSize(), wait),
        this::read);
  }

  private void read(Doc reply) {
    if (WatchWorld.isOk(reply)) {
      take(reply, "nextBatch");
    } else if (WatchWorld.code(reply) == HISTORY_LOST) {
      lost(world.host(host));
    } else {
      cursor = 0;
    }
    begin();
  }

  private void take(Doc reply, String batch) {
    List<Doc> shown = reply.get("cursor").doc().get(batch).doc().documents();
    SimMember member = world.host(host);
    String next = StreamRequests.place(reply);
    // a member that has healed may have kept a longer oplog than its source had images for
    long copied = member.store().copiedAt().timestamp();
    long imagesFrom =
        member.isRunning() ? later(member.log().first().timestamp(), copied) : TimestampOrder.LAST;
    book.shown(
        new StreamIsHistory.Batch(
            this + " on " + member, scope, place, openedAt, shown, next, imagesFrom));
    place = next;
    events.clear();
    shown.forEach(event -> events.add(StreamIsHistory.token(event)));
    cursor = reply.get("cursor").doc().get("id").int64();
    if (cursor == 0) {
      world.coverage().count(Coverage.Event.INVALIDATED);
      events.clear();
    }
  }

  private void send(int to, String database, Doc command, Consumer<Doc> onReply) {
    world.send(run, to, new SimNetwork.Request(database, command, TIMEOUT_MILLIS), onReply);
  }

  @Override
  public String toString() {
    return "stream " + run.owner();
  }
}
