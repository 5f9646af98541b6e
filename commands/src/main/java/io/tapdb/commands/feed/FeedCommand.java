// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.feed;

import io.tapdb.commands.dispatch.AccessCheck;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.links.feed.Feed;
import io.tapdb.links.feed.FeedOrigin;
import io.tapdb.links.feed.FeedReply;
import io.tapdb.links.feed.FeedRequest;
import io.tapdb.links.feed.FeedSubject;
import io.tapdb.links.feed.Feeds;
import io.tapdb.links.feed.OriginSet;
import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.concern.LeadershipProof;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.Workers;

/** Answers a link, a clone or a tool with the next rounds of its feed. */
public final class FeedCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("_feed", "sends the next round of a feed to a link; internal")
          .mayNeed(
              FeedCommand::check, Action.FIND.onCollection(), Action.CHANGE_STREAM.onCollection())
          .adminOnly()
          .runsOn(RunsOn.READABLE_MEMBER)
          .build();

  private final NodeData data;
  private final Membership member;
  private final ConcernWaiters waiters;
  private final Workers workers;
  private final Feeds feeds;

  public FeedCommand(
      NodeData data, Membership member, ConcernWaiters waiters, Workers workers, Feeds feeds) {
    super(SPEC);
    this.data = data;
    this.member = member;
    this.waiters = waiters;
    this.workers = workers;
    this.feeds = feeds;
  }

  private static void check(AccessCheck request) {
    switch (FeedRequest.parse(request.command()).subject()) {
      case FeedSubject.OneCollection one -> need(request, resource(one.namespace()));
      case FeedSubject.Databases databases -> {
        databases.names().forEach(name -> need(request, Resource.database(name)));
        if (databases.ofReplica() || databases.names().isEmpty()) {
          // a replica learns of databases that it has not named, and any reader holds the oplog
          need(request, Resource.ALL_DATABASES);
        }
      }
    }
  }

  private static Resource resource(Namespace collection) {
    return Resource.collection(collection.database(), collection.collection());
  }

  private static void need(AccessCheck request, Resource resource) {
    request.need(Action.FIND, resource);
    // the role backup has no changeStream, but may read the oplog itself
    if (!request.has(Action.FIND, Resource.ANY)) {
      request.need(Action.CHANGE_STREAM, resource);
    }
  }

  @Override
  public void run(Invocation invocation) {
    invocation.operation().markLongPoll();
    FeedRequest request = FeedRequest.parse(invocation.command());
    long budget = FeedReply.budgetIn(invocation.command());
    FeedOrigin origin = feeds.origin();
    checkSet(invocation.command().get(OriginSet.SET_NAME), origin.setName(), origin);
    checkSet(invocation.command().get(OriginSet.SET_ID), origin.setId(), origin);
    invocation.showsCommittedOnly();
    if (request.current() && member.isInSet() && origin.leads()) {
      serveAfterProof(invocation, request, budget);
    } else {
      serve(invocation, request, budget);
    }
  }

  /** A primary that was replaced, or only just elected, may not know what is committed. */
  private void serveAfterProof(Invocation invocation, FeedRequest request, long budget) {
    new LeadershipProof(data, waiters, invocation.operation())
        .verifyOrOutlast(
            member,
            workers,
            refuted -> {
              if (refuted == null) {
                invocation.guarding(workers).execute(() -> serve(invocation, request, budget));
              } else {
                invocation.fail(
                    new TapdbException(
                        ErrorCode.NOT_PRIMARY_OR_SECONDARY,
                        refuted.getMessage() + "; directConnection=true accepts any member"));
              }
            });
  }

  private void serve(Invocation invocation, FeedRequest request, long budget) {
    AccessCheck privileges =
        new AccessCheck(invocation.identity(), invocation.database(), invocation.command());
    Feed.Caller caller =
        new Feed.Caller(
            invocation.operation(),
            invocation.userName(),
            collection -> {
              if (invocation.isRestricted()) {
                need(privileges, resource(collection));
              }
            },
            message -> invocation.reply(message.toReply()),
            invocation::fail);
    feeds.serve(
        request, budget == 0 ? caller : feeds.filling(request, budget, caller, invocation::reply));
  }

  private static void checkSet(Value wanted, String own, FeedOrigin origin) {
    if (wanted.isString() && !wanted.string().isEmpty() && !wanted.string().equals(own)) {
      throw new TapdbException(
          ErrorCode.NOT_PRIMARY_OR_SECONDARY,
          origin.setName().isEmpty()
              ? "this node is no member of a set"
              : "this node is a member of another set, which is named '" + origin.setName() + "'");
    }
  }
}
