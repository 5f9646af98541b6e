// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.election.config.SetConfig;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.links.feed.FeedReader;
import io.tapdb.links.feed.Feeds;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.SetView;
import java.util.Set;
import java.util.TreeSet;

/** The member on which links run: when it may run them, its names, and their stored positions. */
public record LinkHost(NodeData data, Membership member, ProcessFacts process, Feeds feeds) {
  /** The value of {@link #tenure} while this member must not run a link. */
  static final long IDLE = -1;

  /** The value of {@link #tenure} for a link that runs regardless of elections. */
  private static final long ANY_TERM = 0;

  /**
   * The term in which this member runs a link, or {@link #IDLE}. A link into {@code local} runs on
   * its member in any term.
   */
  long tenure(LinkId id) {
    if (!member.isInSet()) {
      // a member restarted as a standalone node must not extend the oplog of its set
      return member.formerSet().isEmpty() ? ANY_TERM : IDLE;
    }
    SetView view = member.view();
    if (id.local()) {
      return view.isReadable() ? ANY_TERM : IDLE;
    }
    return view.isWritable() ? view.term() : IDLE;
  }

  /** Tells this set from all others; empty on a standalone node. */
  String setId() {
    return member
        .view()
        .config()
        .flatMap(config -> config.settings().replicaSetId())
        .map(Object::toString)
        .orElse("");
  }

  /** The id of this set, or the address of a standalone node. */
  String identity() {
    String setId = setId();
    return setId.isEmpty() ? process.hostAndPort() : setId;
  }

  /** The addresses by which another set may know this one. */
  Set<String> addresses() {
    Set<String> addresses = new TreeSet<>();
    addresses.add(process.hostAndPort());
    addresses.add(process.addressForNewSet());
    member
        .view()
        .config()
        .ifPresent(config -> config.members().forEach(one -> addresses.add(one.host().toString())));
    return addresses;
  }

  /** The timestamp of the newest entry that cannot be lost. */
  long committed() {
    return member.isInSet()
        ? member.progress().committed().opTime().timestamp()
        : data.oplog().durable().timestamp();
  }

  LinkRow row(LinkId id) {
    return data.engine().links().row(id, ReadAt.NEWEST);
  }

  /** The entry after which an origin has to keep its oplog: a rollback can lead back to it. */
  OpTime held(LinkId id) {
    return data.engine().links().row(id, ReadAt.majority(this::committed)).position().at();
  }

  /** How a remote origin knows a link. */
  FeedReader reader(LinkStatus status) {
    LinkId id = status.row().id();
    String set = member.view().config().map(SetConfig::name).orElse("");
    String where = set.isEmpty() || id.local() ? process.hostAndPort() : set;
    return new FeedReader(
        readerName(id),
        where + "/" + status.label().target(),
        held(id),
        status.definition().note(status));
  }

  String readerName(LinkId id) {
    return identity() + "/" + id.name();
  }

  /** Whether a write was refused only because this member cannot write at the moment. */
  static boolean isTransient(TapdbException refused) {
    return refused.code() == ErrorCode.NOT_WRITABLE_PRIMARY
        || refused.code() == ErrorCode.NOT_PRIMARY_OR_SECONDARY
        || refused.code() == ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE
        || refused.code() == ErrorCode.INTERRUPTED_AT_SHUTDOWN;
  }
}
