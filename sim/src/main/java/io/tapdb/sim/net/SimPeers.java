// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The other members as one process reaches them. */
public final class SimPeers implements Peers {
  private static final long BETWEEN_CONNECTS_MICROS = 100_000;

  private final SimNetwork network;
  private final ProcessRun run;

  /** The processes this one is connected to, by place. */
  private final Map<Integer, ProcessRun> met = new TreeMap<>();

  private final List<Consumer<HostPort>> onLost = new ArrayList<>();

  SimPeers(SimNetwork network, ProcessRun run) {
    this.network = network;
    this.run = run;
  }

  ProcessRun run() {
    return run;
  }

  @Override
  public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    send(to, new SimNetwork.Request("admin", command.detached(), timeoutMillis), listener);
  }

  @Override
  public void callUrgently(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
    send(to, new SimNetwork.Request("admin", command.detached(), timeoutMillis, true), listener);
  }

  private void send(HostPort to, SimNetwork.Request request, ReplyListener listener) {
    int place = network.place(to);
    if (place < 0) {
      network.timeline().after(1, run, () -> listener.failed("no such host"));
    } else {
      network.request(run, place, request, listener);
    }
  }

  @Override
  public Optional<Line> line(HostPort to) {
    int place = network.place(to);
    return place < 0 ? Optional.empty() : network.line(place, run.owner()).measured();
  }

  @Override
  public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
    int place = network.place(to);
    if (place < 0) {
      network.timeline().after(1, run, () -> listener.ended("no such host"));
      return NONE.open(to, opening, new DeafListener());
    }
    return network.open(run, place, opening.detached(), listener);
  }

  private static final class DeafListener implements StreamListener {
    @Override
    public void message(byte[] bytes) {
      throw new IllegalStateException("nobody sends");
    }

    @Override
    public void ended(String reason) {
      // the caller's listener is notified a little later
    }
  }

  @Override
  public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
    int place = network.place(to);
    Knocks knocks = new Knocks(result);
    network.timeline().afterMillis(timeoutMillis, run, () -> knocks.decide(Probe.UNKNOWN));
    if (place >= 0) {
      tryConnect(place, knocks);
      network.timeline().after(BETWEEN_CONNECTS_MICROS, run, () -> tryConnect(place, knocks));
    }
  }

  /** Two attempts to connect, and their results. */
  private static final class Knocks {
    private final Consumer<Probe> result;
    private int refusals;
    private boolean decided;

    Knocks(Consumer<Probe> result) {
      this.result = result;
    }

    void answered(boolean refused) {
      if (!refused) {
        decide(Probe.ACCEPTED);
      } else if (++refusals == 2) {
        decide(Probe.REFUSED);
      }
    }

    void decide(Probe probe) {
      if (!decided) {
        decided = true;
        result.accept(probe);
      }
    }
  }

  private void tryConnect(int place, Knocks knocks) {
    if (network.links().passes(run.owner(), place)) {
      network.after(network.delay(run.owner(), place), () -> arrive(place, knocks));
    }
  }

  private void arrive(int place, Knocks knocks) {
    Endpoint endpoint = network.endpoint(place);
    Firewall.Verdict verdict = network.firewall().onNew(run.owner(), place);
    if (endpoint.powered()
        && verdict != Firewall.Verdict.DROP
        && network.links().passes(place, run.owner())) {
      boolean refused = endpoint.listener() == null || verdict == Firewall.Verdict.RESET;
      network
          .timeline()
          .after(network.delay(place, run.owner()), run, () -> knocks.answered(refused));
    }
  }

  @Override
  public void onLost(Consumer<HostPort> listener) {
    onLost.add(listener);
  }

  @Override
  public void retain(Set<HostPort> members) {
    met.keySet().removeIf(place -> !members.contains(network.endpoint(place).address()));
  }

  void addConnection(ProcessRun other) {
    met.put(other.owner(), other);
  }

  boolean isConnectedTo(ProcessRun other) {
    return met.get(other.owner()) == other;
  }

  /** The connection to another process was closed cleanly. */
  void removeConnection(ProcessRun other) {
    met.remove(other.owner(), other);
  }

  /** The connection to another place breaks, if there is one. */
  void lose(int place) {
    if (met.remove(place) != null) {
      HostPort address = network.endpoint(place).address();
      network
          .timeline()
          .after(
              network.links().delayInRow(place, run.owner()),
              run,
              () -> onLost.forEach(listener -> listener.accept(address)));
    }
  }
}
