// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.link;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkState;
import io.tapdb.engine.link.OriginName;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.link.LinkStatus;
import io.tapdb.replica.link.Links;
import io.tapdb.replica.link.OriginCheck;
import io.tapdb.replica.port.NodeClock;
import java.util.List;
import java.util.Locale;

/** What the commands that define and describe collections have to do about links. */
public final class CollectionLinks {
  private final NodeData data;
  private final NodeClock clock;
  private final Links links;

  public CollectionLinks(NodeData data, NodeClock clock, Links links) {
    this.data = data;
    this.clock = clock;
    this.links = links;
  }

  /** Runs a definition unless origins in other sets that its options name rule it out. */
  public void check(Invocation invocation, Namespace target, Doc options, Runnable define) {
    List<OriginName> remote =
        LinkOptions.originsAsked(target.database(), options).stream()
            .filter(OriginName::isRemote)
            .toList();
    // the definition refuses too many, and none of them is asked
    if (remote.isEmpty() || remote.size() > LinkOptions.MAX_SOURCES) {
      define.run();
      return;
    }
    OriginCheck.run(
        links,
        target,
        remote,
        refusal -> {
          try {
            if (refusal != null || !data.use(define)) {
              invocation.fail(refusal == null ? NodeData.closedForNow() : refusal);
            }
          } catch (RuntimeException failure) {
            invocation.fail(failure);
          }
        });
  }

  /** Starts or ends the links of a definition that has been made with these options. */
  public void defined(Doc options) {
    if (LinkOptions.areIn(options)) {
      links.review();
    }
  }

  /**
   * Adds {@code mirror} or {@code sources} to the statistics of a collection with those options.
   */
  public void describe(Namespace collection, Doc options, DocWriter stats) {
    List<LinkStatus> all = LinkOptions.areIn(options) ? links.into(collection) : List.of();
    if (all.isEmpty()) {
      return;
    }
    if (options.has(LinkOptions.MIRROR)) {
      all.getFirst().write(stats.open(LinkOptions.MIRROR), clock.millis());
    } else {
      write(all, stats.openArray(LinkOptions.SOURCES));
    }
    stats.close();
  }

  /** The section of {@code serverStatus}. */
  public void status(DocWriter into) {
    List<LinkStatus> all = links.statuses();
    for (LinkState state : LinkState.values()) {
      into.putCount(
          state.name().toLowerCase(Locale.ROOT),
          all.stream().filter(link -> link.state() == state).count());
    }
    write(all, into.openArray("all"));
    into.close();
  }

  private void write(List<LinkStatus> all, DocWriter array) {
    for (LinkStatus link : all) {
      link.write(array.addOpen(), clock.millis());
      array.close();
    }
  }
}
