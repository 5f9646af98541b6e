// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import static io.tapdb.document.TimestampOrder.isAfter;
import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.links.feed.FeedReader;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.MessageObserver;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The origin keeps the entries that a link needs while its log is below twice its size. So a link
 * gives up only entries whose effect its own set has committed, and no member that knows of the
 * link drops others.
 */
public final class HoldReaches implements Invariant, MessageObserver {
  private static final Namespace FEEDS = new Namespace("config", "feeds");

  /** A member may need this long to learn of a row from its data. */
  private static final long LEARNING_MILLIS = 3000;

  private static final long LOOK_MILLIS = 500;

  private final LinkedSet origin;
  private final LinkedSet target;
  private final LinkWorld world;
  private final Map<Integer, Watch> watches = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  /** One log of one member. */
  private static final class Watch {
    private final Oplog log;

    /** Since when the member has had the row of each reader. */
    private final Map<String, Long> readers = new TreeMap<>();

    private OpTime first;
    private long looked;

    Watch(Oplog log) {
      this.log = log;
      this.first = log.first();
    }
  }

  HoldReaches(LinkedSet origin, LinkedSet target, LinkWorld world) {
    this.origin = origin;
    this.target = target;
    this.world = world;
  }

  @Override
  public void asked(int asker, int asked, Doc command) {
    // checked when it is answered: the event that sends it may also commit the position
  }

  @Override
  public void answered(int asker, int answerer, Doc command, Doc reply) {
    if (target.hasHostAt(asker)
        && origin.hasHostAt(answerer)
        && command.firstName().equals(FeedRequest.COMMAND)) {
      FeedReader reader = FeedRequest.parse(command).reader();
      long committed = target.links().furthestOf(reader.name());
      if (committed != 0 && isAfter(reader.held().timestamp(), committed)) {
        problems.add(
            "m"
                + asker
                + " gives up the log before "
                + reader.held()
                + " for "
                + reader.name()
                + ", whose set has not committed that position");
      }
    }
  }

  @Override
  public List<String> after(SimMember member) {
    Watch watch =
        watches.compute(
            member.place(),
            (place, last) ->
                last != null && last.log == member.log() ? last : new Watch(member.log()));
    if (!watch.first.equals(watch.log.first())) {
      checkDrop(member, watch);
      watch.first = watch.log.first();
    }
    if (member.isPaused() || world.timeline().millis() - watch.looked > LEARNING_MILLIS) {
      watch.readers.clear();
    }
    if (world.timeline().millis() - watch.looked > LOOK_MILLIS) {
      watch.looked = world.timeline().millis();
      MemberData.use(member, engine -> learn(watch, engine));
    }
    return problems;
  }

  private void learn(Watch watch, Engine engine) {
    try (ReadView view = MemberData.newest(engine)) {
      CollectionEntry feeds = view.find(FEEDS);
      List<String> names =
          feeds == null
              ? List.of()
              : MemberData.records(view, feeds).values().stream()
                  .filter(row -> row.get("held").doc().get("ts").int64() != 0)
                  .map(row -> row.get("_id").string())
                  .toList();
      watch.readers.keySet().retainAll(names);
      names.forEach(name -> watch.readers.putIfAbsent(name, watch.looked));
    }
  }

  private void checkDrop(SimMember member, Watch watch) {
    OplogSettings size = watch.log.space().settings();
    if (watch.log.usedBytes() > size.maxBytes() + 2L * size.segmentBytes()) {
      world.coverage().count(Coverage.Event.LOG_HELD);
    }
    if (watch.log.space().bytes() + 2L * size.segmentBytes() >= 2 * size.maxBytes()) {
      return;
    }
    OpTime dropped = origin.book().committedBefore(watch.log.first());
    watch.readers.forEach(
        (reader, since) -> {
          long needed = target.links().positionOf(reader);
          if (world.timeline().millis() - since > LEARNING_MILLIS
              && !isAfter(watch.first.timestamp(), needed)
              && isBefore(needed, dropped.timestamp())) {
            problems.add(member + " has dropped " + dropped + ", which " + reader + " needs");
          }
        });
  }
}
