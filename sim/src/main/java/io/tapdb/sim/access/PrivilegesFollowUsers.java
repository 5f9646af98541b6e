// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.access;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * On every member, an open connection has the privileges that the member's own data give its user:
 * one that was revoked, dropped or rolled back stops counting, and one that was granted begins to.
 *
 * <p>Each process is looked at a few times a second while it serves reads. Time is counted in these
 * looks, so that a pause or a rollback does not count.
 */
public final class PrivilegesFollowUsers implements Invariant {
  private static final long LOOK_MILLIS = 250;

  /** Three seconds: a member with a slow disk or clock takes longer than the usual 0.1. */
  private static final int TIMEOUT = 12;

  private static final Doc STORED =
      Json.parse(
          "{find: 'system.users', filter: {_id: 'admin."
              + GuestChanges.GUEST
              + "'},"
              + " $readPreference: {mode: 'secondaryPreferred'}}");

  /** With {@code help} a request is checked, and then answered at once in any state. */
  private static final Doc READ = Json.parse("{find: 'any', help: true}");

  private final Timeline timeline;
  private final Coverage coverage;
  private final Conversations conversations;
  private final Map<Integer, Watch> watches = new HashMap<>();

  public PrivilegesFollowUsers(Timeline timeline, Coverage coverage, Logins logins) {
    this.timeline = timeline;
    this.coverage = coverage;
    this.conversations = logins.conversations();
  }

  @Override
  public List<String> after(SimMember member) {
    Watch watch = watches.get(member.place());
    if (watch == null || watch.run != member.listener()) {
      watch = new Watch(member);
      watches.put(member.place(), watch);
      watch.later();
    }
    return watch.problems;
  }

  /** The guest's connection to one process. */
  private final class Watch {
    private final SimMember member;
    private final ProcessRun run;
    private final Connection guest = new Connection(Integer.MAX_VALUE, "10.0.1.1:1");
    private final Connection inspector = new Connection(Integer.MAX_VALUE, "10.0.1.2:1");
    private final List<String> problems = new ArrayList<>();

    /** The databases that the guest could read, with the look at which the data last said so. */
    private final Map<String, Integer> granted = new TreeMap<>();

    private int looks;
    private String readable;
    private int readableSince;
    private int newest;

    Watch(SimMember member) {
      this.member = member;
      this.run = member.listener();
      inspector.identity(Identity.MEMBER);
    }

    void later() {
      timeline.afterMillis(LOOK_MILLIS, run, () -> send(inspector, "admin", STORED, this::seen));
    }

    private void seen(Doc reply) {
      // a member that cannot read its users keeps those that it knows
      if (!reply.has("cursor") || member.readErrors().areOn()) {
        readable = null;
        later();
        return;
      }
      Value user = reply.get("cursor").doc().get("firstBatch").doc().get("0");
      note(
          user.isMissing()
              ? null
              : user.doc().get("roles").doc().get("0").doc().get("db").string());
      if (readable != null && !guest.identity().isLoggedIn()) {
        conversations.asUser(GuestChanges.GUEST, member.dispatcher(), guest, this::check);
      } else {
        check();
      }
    }

    private void note(String database) {
      looks++;
      if (database == null || !database.equals(readable)) {
        readableSince = looks;
      }
      readable = database;
      if (database != null) {
        granted.put(database, looks);
        if (Integer.parseInt(database) < newest) {
          coverage.count(Coverage.Event.USER_ROLLED_BACK);
        }
        newest = Integer.parseInt(database);
      }
    }

    private void check() {
      if (readable != null && looks - readableSince == TIMEOUT) {
        expect(readable, true);
      } else if (readable != null) {
        // a connection whose user was dropped learns it by its next request
        send(guest, readable, READ, reply -> {});
      }
      for (String database : List.copyOf(granted.keySet())) {
        if (looks - granted.get(database) >= TIMEOUT) {
          granted.remove(database);
          coverage.count(Coverage.Event.RIGHT_REVOKED);
          expect(database, false);
        }
      }
      later();
    }

    private void expect(String database, boolean allowed) {
      send(
          guest,
          database,
          READ,
          reply -> {
            if (Logins.isRefused(reply) == allowed) {
              problems.add(
                  member
                      + (allowed ? " refuses a right that its" : " grants a right that its")
                      + " users "
                      + (allowed ? "have" : "no longer have")
                      + ": "
                      + reply);
            }
          });
    }

    private void send(Connection from, String database, Doc command, ReplySink sink) {
      var unused = member.dispatcher().dispatch(from, database, command.toByteArray(), sink);
    }
  }
}
