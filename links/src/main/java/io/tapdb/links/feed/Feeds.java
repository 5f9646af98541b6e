// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.changestream.StreamScope;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.InternalErrors;
import io.tapdb.replica.port.NodePorts;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The feeds of a node: those that it serves, and its ways to those of others. Thread-safe. */
public final class Feeds {
  /** How often {@link #tick} has to be called. */
  public static final long TICK_MILLIS = 1000;

  private final FeedContext context;
  private final InternalErrors bugs;
  private final MemoryAccount memory;
  private final ChargedSource.Turns largeRounds;
  private final MemoryAccount readAhead;
  private final EntrySignal entries;
  private final FeedHolds holds;
  private final NamedReaders readers;
  private final Lineages lineages;
  private final List<FeedGate> gates = new CopyOnWriteArrayList<>();

  /**
   * The feeds of one node.
   *
   * @param memory is charged for the rounds that this member reads from itself or ahead, and for
   *     large ones
   */
  public Feeds(FeedContext context, InternalErrors bugs, MemoryAccount memory) {
    this.context = context;
    this.bugs = bugs;
    this.memory = memory;
    this.largeRounds = new ChargedSource.Turns(memory.child("largeRounds", memory.limit() / 3));
    this.readAhead = memory.child("readAhead", memory.limit() / 2);
    this.entries = new EntrySignal(context.tail());
    this.holds = new FeedHolds(context);
    this.readers = new NamedReaders(context, holds);
    this.lineages = new Lineages(context);
  }

  /** Answers a request; on a worker. The caller has checked the right to read its subject. */
  public void serve(FeedRequest request, Feed.Caller caller) {
    try {
      checkReplicated(request.subject());
    } catch (TapdbException refused) {
      caller.failed().accept(refused);
      return;
    }
    Consumer<FeedMessage> answered =
        message -> {
          holds.note(request, message, caller.user());
          caller.answered().accept(message);
        };
    new Feed(this, context, request, caller.answering(answered)).look();
  }

  /**
   * The caller for a request with a {@link FeedReply#budgetIn budget}.
   *
   * @param send gets the fields of a reply with several rounds, in place of the caller's answer
   */
  public Feed.Caller filling(
      FeedRequest request, long budget, Feed.Caller caller, Consumer<DocWriter> send) {
    return caller.answering(
        first -> new FilledReply(this, context, caller, budget, send).begin(request, first));
  }

  private static void checkReplicated(FeedSubject subject) {
    if (subject instanceof FeedSubject.OneCollection one && one.namespace().isLocal()) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          one.namespace() + " is not replicated, so it cannot be an origin");
    }
    if (subject instanceof FeedSubject.Databases databases) {
      for (String name : databases.names()) {
        Namespace.checkDatabase(name);
        if (StreamScope.isInternal(name)) {
          throw new TapdbException(
              ErrorCode.INVALID_NAMESPACE, "the database " + name + " cannot be an origin");
        }
      }
    }
  }

  /** This member and its set, as readers see them. */
  public FeedOrigin origin() {
    return context.origin("");
  }

  /**
   * A source of feeds of this member, for links inside the set.
   *
   * @param privileges throws if the reader may not read that collection
   */
  public FeedSource here(Consumer<Namespace> privileges) {
    return charged(new OwnSet(this, context.ports(), bugs, memory, privileges));
  }

  /** A source of feeds of another set. */
  public FeedSource connect(OriginAddress address) {
    NodePorts ports = context.ports();
    Peers peers = ports.otherSets().by(address.route());
    OriginSet origin = new OriginSet(address, peers, ports.workers(), ports.clock());
    return charged(new ReadAhead(origin, readAhead, ports.workers()));
  }

  private FeedSource charged(FeedSource source) {
    return new ChargedSource(source, largeRounds, context.ports().workers());
  }

  public void add(FeedGate gate) {
    gates.add(gate);
  }

  public FeedHolds holds() {
    return holds;
  }

  public NamedReaders readers() {
    return readers;
  }

  public Lineages lineages() {
    return lineages;
  }

  /** Does the periodic work; on a worker. */
  public void tick() {
    entries.tick();
    holds.tick();
  }

  List<FeedGate> gates() {
    return gates;
  }

  EntrySignal entries() {
    return entries;
  }
}
