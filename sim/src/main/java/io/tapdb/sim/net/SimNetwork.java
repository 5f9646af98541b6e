// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.replica.port.Connection;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import io.tapdb.sim.time.Timeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The network between members, and from clients to them.
 *
 * <p>A call is two messages, each with its own faults. A stream keeps its order and survives a
 * short partition, as a TCP connection does. A host without a running process refuses connections,
 * one without power or behind a partition is silent, and a paused process accepts connections but
 * does not answer. The {@link Firewall} stops connections that are opened in one direction.
 */
public final class SimNetwork {
  /** The maximum number of places. As a place, this number stands for the network itself. */
  private static final int NETWORK = Timeline.OWNERS - 1;

  private final Timeline timeline;
  private final Links links;
  private final Firewall firewall = new Firewall(this);
  private final List<MessageObserver> observers = new ArrayList<>();

  /** By place; null for places that only send requests. */
  private final List<Endpoint> endpoints = new ArrayList<>();

  private final ProcessRun itself = new ProcessRun(NETWORK, 1);
  private final Map<Integer, Connection> connections = new HashMap<>();
  private final List<SimPeers> peers = new ArrayList<>();
  private final List<SimStream> streams = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final Map<Integer, SimLine> lines = new TreeMap<>();
  private long connectionIds;
  private Connections logins =
      (caller, to, request, ready, refused) -> ready.accept(connection(caller.owner(), to));

  /** How a process ended, as others notice it. */
  public enum Ending {
    /** It closed its connections and the host refuses new ones. */
    GOODBYE,
    /** Its connections are reset and the host refuses new ones. */
    KILLED,
    /** The host is silent. */
    POWER_LOST
  }

  /** A network without faults and without hosts. */
  public SimNetwork(
      Timeline timeline, RandomGenerator random, Coverage coverage, MessageObserver observer) {
    this.timeline = timeline;
    observers.add(observer);
    this.links = new Links(random, coverage);
  }

  /**
   * Adds a host that can be called, of any set.
   *
   * @return its place, a number that no other host or client of the network has
   */
  public int add(Endpoint endpoint) {
    if (endpoints.size() == NETWORK) {
      throw new IllegalStateException("a network has at most " + NETWORK + " places");
    }
    endpoints.add(endpoint);
    links.grow();
    return endpoints.size() - 1;
  }

  /** Adds a place that sends requests and cannot be called, such as a client's. */
  public int addCaller() {
    return add(null);
  }

  Timeline timeline() {
    return timeline;
  }

  Links links() {
    return links;
  }

  public Firewall firewall() {
    return firewall;
  }

  /** Whether it runs on a host that can be called, rather than being a client. */
  public boolean isMember(ProcessRun caller) {
    return endpoints.get(caller.owner()) != null;
  }

  Endpoint endpoint(int place) {
    return endpoints.get(place);
  }

  /** The place of the host with that address, or -1. */
  public int place(HostPort address) {
    for (int place = 0; place < endpoints.size(); place++) {
      if (endpoints.get(place) != null && endpoints.get(place).isAt(address)) {
        return place;
      }
    }
    return -1;
  }

  long delay(int from, int to) {
    return links.delay(from, to, timeline.now()) + line(from, to).queueMicros();
  }

  SimLine line(int from, int to) {
    return lines.computeIfAbsent(from * NETWORK + to, any -> new SimLine(this));
  }

  /**
   * Gives one direction a rate; 0 ends that.
   *
   * @param queueMicros how long a packet may wait in the router
   */
  public void narrow(int from, int to, long bytesPerSecond, long queueMicros) {
    line(from, to).limit(bytesPerSecond, queueMicros);
  }

  /** Schedules an event of the network itself. */
  void after(long micros, Runnable task) {
    timeline.after(micros, itself, task);
  }

  /** Has callers log in from now on. */
  public void logInBy(Connections loggedIn) {
    logins = loggedIn;
  }

  Connections logins() {
    return logins;
  }

  /** The connection between two places as it is without logins. */
  public Connection connection(int from, int to) {
    return connections.computeIfAbsent(
        from * NETWORK + to,
        pair -> new Connection(++connectionIds, "10.0.0." + (from + 1) + ":1"));
  }

  /** Limits the batches that a caller gets from the members there are. */
  public void acceptAtMost(int caller, int bytes) {
    for (int place = 0; place < endpoints.size(); place++) {
      if (endpoints.get(place) != null) {
        connection(caller, place).replyBytes(bytes);
      }
    }
  }

  /** Adds an observer. */
  public void observeBy(MessageObserver observer) {
    observers.add(observer);
  }

  void observe(int asker, int answerer, Doc command, Doc reply) {
    observers.forEach(observer -> observer.answered(asker, answerer, command, reply));
  }

  /** Records a connection between two processes. */
  void met(ProcessRun one, ProcessRun other) {
    if (one.owner() != other.owner() && isMember(other)) {
      for (SimPeers each : peers) {
        if (each.run() == one) {
          each.addConnection(other);
        }
      }
    }
  }

  /** The peers of a process that starts. */
  public SimPeers join(ProcessRun run) {
    peers.removeIf(each -> each.run().ended());
    SimPeers joined = new SimPeers(this, run);
    peers.add(joined);
    // connections to the previous process are reset by the new one
    resetOldConnections(run);
    return joined;
  }

  /**
   * The members of other sets as a process reaches them. Nobody is notified of lost connections,
   * and a configuration does not end them.
   */
  public SimPeers otherSets(ProcessRun run) {
    return new SimPeers(this, run);
  }

  private void resetOldConnections(ProcessRun run) {
    for (SimPeers each : peers) {
      if (each.run() != run && !links.isCut(run.owner(), each.run().owner())) {
        each.lose(run.owner());
      }
    }
  }

  /**
   * What a caller sends.
   *
   * @param command must not be changed any more
   * @param isUrgent whether its reply passes the data on a narrow line, and its limit is fixed
   */
  public record Request(String database, Doc command, long timeoutMillis, boolean isUrgent) {
    public Request(String database, Doc command, long timeoutMillis) {
      this(database, command, timeoutMillis, false);
    }
  }

  /**
   * Sends a request; exactly one of the listener's methods is called, unless the caller's process
   * ends.
   */
  public void request(ProcessRun caller, int to, Request request, Peers.ReplyListener listener) {
    newCall(caller, to, request, listener).begin();
  }

  /** Sends two requests that arrive in this order, with no event between them. */
  public void pipeline(
      ProcessRun caller,
      int to,
      Request first,
      Peers.ReplyListener ofFirst,
      Request second,
      Peers.ReplyListener ofSecond) {
    Call call = newCall(caller, to, first, ofFirst);
    call.pipeline(newCall(caller, to, second, ofSecond));
    call.begin();
  }

  private Call newCall(ProcessRun caller, int to, Request request, Peers.ReplyListener listener) {
    Call call = new Call(this, caller, to, request, listener);
    calls.add(call);
    observers.forEach(observer -> observer.asked(caller.owner(), to, request.command()));
    return call;
  }

  void forget(Call call) {
    calls.remove(call);
  }

  PeerStream open(ProcessRun opener, int to, Doc opening, StreamListener listener) {
    SimStream stream = new SimStream(this, opener, to, opening);
    streams.removeIf(SimStream::isForgotten);
    streams.add(stream);
    return stream.begin(listener);
  }

  /** Reports that a process has ended; others notice sooner or later. */
  public void ended(ProcessRun run, Ending ending) {
    peers.removeIf(each -> each.run() == run);
    calls.removeIf(Call::isForgotten);
    if (ending == Ending.POWER_LOST) {
      after(links.timeout(), () -> tell(run, ending));
    } else {
      tell(run, ending);
    }
  }

  private void tell(ProcessRun run, Ending ending) {
    for (Call call : List.copyOf(calls)) {
      if (call.concerns(run)) {
        call.fail("the connection was reset");
      }
    }
    for (SimStream stream : streams) {
      if (stream.concerns(run)) {
        stream.ended(run);
      }
    }
    for (SimPeers each : peers) {
      if (each.isConnectedTo(run)) {
        hearOfEnd(each, run, ending);
      }
    }
  }

  private void hearOfEnd(SimPeers who, ProcessRun run, Ending ending) {
    if (ending == Ending.GOODBYE) {
      who.removeConnection(run);
    } else if (ending == Ending.POWER_LOST || !links.isCut(run.owner(), who.run().owner())) {
      who.lose(run.owner());
    }
  }

  /** Partitions one direction between two places; connections break if that lasts. */
  public void cut(int from, int to) {
    if (links.cut(from, to)) {
      int number = links.cutNumber(from, to);
      after(
          links.timeout(),
          () -> {
            if (links.isCut(from, to) && links.cutNumber(from, to) == number) {
              reset(from, to);
            }
          });
    }
  }

  /** Ends the partition of one direction. */
  public void heal(int from, int to) {
    if (links.heal(from, to)) {
      resume(from, to);
    }
  }

  /** Delivers what was held up between two places. */
  void resume(int one, int other) {
    for (SimStream stream : streams) {
      if (stream.isFrom(one, other) || stream.isFrom(other, one)) {
        stream.resume();
      }
    }
  }

  /** Partitions one direction so that only {@link #reconnect} ends it. */
  public void disconnect(int from, int to) {
    cut(from, to);
    links.pin(from, to, true);
  }

  public void reconnect(int from, int to) {
    links.pin(from, to, false);
    heal(from, to);
  }

  /** Ends all partitions, and opens all ports. */
  public void healAll() {
    firewall.removeAll();
    for (int from = 0; from < endpoints.size(); from++) {
      for (int to = 0; to < endpoints.size(); to++) {
        heal(from, to);
      }
    }
  }

  /** Adds a random delay up to this much to the messages of one direction; 0 ends that. */
  public void slow(int from, int to, long micros) {
    links.slow(from, to, micros);
  }

  /** Ends all delays set by {@link #slow} and {@link #narrow}. */
  public void quickenAll() {
    List.copyOf(lines.values()).forEach(line -> line.limit(0, 0));
    for (int from = 0; from < endpoints.size(); from++) {
      for (int to = 0; to < endpoints.size(); to++) {
        slow(from, to, 0);
      }
    }
  }

  /** Lets each stream stall at its first larger message, as a wrong MTU does. */
  public void dropStreamMessagesOver(int bytes) {
    links.largestMessage(bytes);
  }

  /** Changes the fault rates from now on. */
  public void faultRates(NetworkFaultRates faultRates) {
    links.faultRates(faultRates);
  }

  /** Reports that a process is paused: if that lasts, its connections break. */
  public void paused(ProcessRun run) {
    after(
        links.timeout(),
        () -> {
          if (run.paused() && !run.ended()) {
            for (int other = 0; other < endpoints.size(); other++) {
              if (endpoints.get(other) != null) {
                reset(run.owner(), other);
              }
            }
          }
        });
  }

  /** Breaks all connections between two places. */
  public void reset(int one, int other) {
    breakConnection(one, other);
    if (one != other) {
      breakConnection(other, one);
    }
  }

  /** Breaks the connection that one place has opened to another. */
  void breakConnection(int from, int to) {
    firewall.broken(from, to);
    for (Call call : List.copyOf(calls)) {
      if (call.isFrom(from, to)) {
        call.fail("the connection broke");
      }
    }
    for (SimStream stream : streams) {
      if (stream.isFrom(from, to)) {
        stream.breakOff("the connection broke");
      }
    }
    for (SimPeers each : peers) {
      if (each.run().owner() == from) {
        each.lose(to);
      }
    }
  }
}
