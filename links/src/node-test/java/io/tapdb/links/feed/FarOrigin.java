// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The way to a node, on which calls stay until the test delivers them. */
public final class FarOrigin implements Peers {
  public static final Line LONG = new Line(80_000_000, 25_000_000, 0.9, 7, 8, 9);

  private final class Call {
    private final Doc command;
    private final ReplyListener listener;
    private Doc reply;

    Call(Doc command, ReplyListener listener) {
      this.command = command;
      this.listener = listener;
    }

    void begin() {
      if (reply != null) {
        return;
      }
      var pending = node.begin("admin", command);
      node.threads().settle();
      for (int waited = 0; !pending.isDone() && waited < 200; waited++) {
        node.threads().advance(10);
      }
      reply = pending.reply();
      if (reply.has(PREFACE)) {
        listener.begun(reply.get(PREFACE).doc());
      }
    }

    void end() {
      begin();
      listener.replied(reply);
    }
  }

  private final TestNode node;
  private final List<Call> calls = new ArrayList<>();
  public final List<Doc> commands = new ArrayList<>();
  public Line line = LONG;

  /** Whether it ignores budgets, as version 0.9.0 does. */
  boolean isOld;

  public FarOrigin(TestNode node) {
    this.node = node;
  }

  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    commands.add(command);
    calls.add(new Call(isOld ? command.without(FeedReply.BUDGET) : command, listener));
  }

  /** Lets the calls that were made so far have their round trip. */
  public void deliver() {
    for (int left = calls.size(); left > 0; left--) {
      calls.removeFirst().end();
    }
  }

  /** Lets the reply to the oldest call begin. */
  void beginReply() {
    calls.getFirst().begin();
  }

  /** Begins, ends or breaks the reply to any call. */
  void stepAtRandom(RandomGenerator random) {
    if (!calls.isEmpty()) {
      int which = random.nextInt(calls.size());
      switch (random.nextInt(8)) {
        case 0 -> calls.remove(which).listener.failed("broken");
        case 1, 2, 3 -> calls.remove(which).end();
        default -> calls.get(which).begin();
      }
    }
  }

  void breakCall() {
    calls.removeFirst().listener.failed("broken");
  }

  @Override
  public Optional<Line> line(HostPort to) {
    return Optional.ofNullable(line);
  }

  @Override
  public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
    return NONE.open(to, opening, listener);
  }

  @Override
  public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
    NONE.probe(to, timeoutMillis, result);
  }

  @Override
  public void onLost(Consumer<HostPort> listener) {}

  @Override
  public void retain(Set<HostPort> all) {}
}
