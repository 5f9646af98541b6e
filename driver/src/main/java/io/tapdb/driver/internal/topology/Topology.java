// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.internal.topology.ServerDescription.Problem;
import io.tapdb.driver.internal.wire.HostAddress;
import io.tapdb.driver.internal.wire.LinkListener;
import io.tapdb.driver.internal.wire.ServerLink;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Monitors the servers: passes what the monitors report to the {@link TopologyCore} and acts on the
 * result.
 *
 * <p>Confined to the timer's thread.
 */
final class Topology {
  /**
   * Time for the old primary to report its new state after an election. If it has stepped down, it
   * answers its running commands itself; if it is frozen, it does not answer, and its commands are
   * failed.
   */
  private static final int OVERTAKEN_MILLIS = 200;

  private final TopologySettings settings;
  private final ScheduledExecutorService timer;
  private final Dispatcher dispatcher;
  private final Map<HostAddress, ServerMonitor> monitors = new HashMap<>();
  private final Strangers strangers;
  private Routes routes;
  private boolean started;

  private Topology(
      TopologySettings settings, ScheduledExecutorService timer, Dispatcher dispatcher) {
    this.settings = settings;
    this.timer = timer;
    this.dispatcher = dispatcher;
    this.strangers =
        new Strangers(
            TopologyDescription.initial(settings).servers().keySet(), settings.link().tls());
  }

  /** A topology with unknown servers; monitoring has not started. */
  static Topology of(
      TopologySettings settings, ScheduledExecutorService timer, Dispatcher dispatcher) {
    Topology topology = new Topology(settings, timer, dispatcher);
    topology.routes = topology.routes(TopologyDescription.initial(settings), dispatcher);
    return topology;
  }

  Routes routes() {
    return routes;
  }

  /** Checks all servers as soon as possible. */
  void checkAllSoon() {
    if (started) {
      monitors.values().forEach(ServerMonitor::checkSoon);
    } else {
      started = true;
      routes.links().keySet().forEach(this::watch);
    }
  }

  private void watch(HostAddress host) {
    ServerMonitor monitor = new ServerMonitor(routes.links().get(host), this, settings, timer);
    monitors.put(host, monitor);
    monitor.start();
  }

  /** Whether a command waits for a server. */
  boolean isSearching() {
    return dispatcher.isSearching();
  }

  /** Called with a server's reply. */
  void helloReceived(ServerLink link, ServerHello hello, long roundTripNanos) {
    strangers.answered();
    ServerDescription news =
        ServerDescription.of(link.host(), hello, roundTripNanos, System.currentTimeMillis());
    TopologyDescription before = routes.description();
    if (isOf(link) && !TopologyCore.isStale(before, news)) {
      publish(TopologyCore.update(before, news), link.host());
      ServerDescription now = routes.description().server(link.host());
      if (news.isKnown() && now != null && !now.isKnown()) {
        link.interrupt(interruption(link.host(), now.problem().why()));
      }
    }
  }

  /** Called when a server did not answer; returns whether its state was known until now. */
  boolean failed(ServerLink link, Problem problem) {
    if (!isOf(link)) {
      return false;
    }
    boolean wasKnown = routes.description().server(link.host()).isKnown();
    ServerDescription news = ServerDescription.unknown(link.host(), problem, null);
    publish(TopologyCore.update(routes.description(), news), link.host());
    link.interrupt(interruption(link.host(), problem.why()));
    strangers.failed(link.host(), problem.cause()).ifPresent(dispatcher::failWaiting);
    return wasKnown;
  }

  /** Called with a new latency measurement. */
  void measured(ServerLink link, long roundTripNanos) {
    if (isOf(link)) {
      ServerDescription server = routes.description().server(link.host());
      if (server.isKnown()) {
        publish(routes.description().with(server.withRoundTrip(roundTripNanos)), link.host());
      }
    }
  }

  /** Called when a command stream broke. Commands on other streams continue until a check fails. */
  void broke(ServerLink link, TapNetworkException reason) {
    markUnknown(link, new Problem(reason.getMessage(), reason), null);
  }

  /** Called when a command's error contradicts the known state of the server. */
  void refused(ServerLink link, Problem problem, TopologyVersion version) {
    if (isOf(link) && TopologyCore.isStaleError(routes.description(), link.host(), version)) {
      dispatcher.published(routes);
    } else {
      markUnknown(link, problem, version);
    }
  }

  private void markUnknown(ServerLink link, Problem problem, TopologyVersion version) {
    if (!isOf(link)) {
      dispatcher.published(routes);
      return;
    }
    HostAddress host = link.host();
    // thousands of commands may fail for the same reason; only the first changes the topology
    if (routes.description().server(host).isKnown()) {
      ServerDescription news = ServerDescription.unknown(host, problem, version);
      publish(TopologyCore.update(routes.description(), news), host);
    }
    ServerMonitor monitor = monitors.get(host);
    if (monitor != null) {
      monitor.recheck();
    }
  }

  private boolean isOf(ServerLink link) {
    return routes.links().get(link.host()) == link;
  }

  /**
   * Publishes a new description.
   *
   * @param origin the server whose report caused it
   */
  private void publish(TopologyDescription after, HostAddress origin) {
    Routes before = routes;
    routes = routes(after, dispatcher);
    Map<HostAddress, ServerLink> links = routes.links();
    after.servers().values().stream()
        .filter(ServerDescription::isKnown)
        .forEach(server -> links.get(server.host()).recovered());
    dispatcher.published(routes);
    before.links().forEach((host, link) -> retireRemoved(host, link, before.description(), origin));
    if (started) {
      links.keySet().stream().filter(host -> !monitors.containsKey(host)).forEach(this::watch);
    }
  }

  private void retireRemoved(
      HostAddress host, ServerLink link, TopologyDescription before, HostAddress origin) {
    ServerDescription now = routes.description().server(host);
    if (now == null) {
      ServerMonitor monitor = monitors.remove(host);
      if (monitor != null) {
        monitor.stop();
      }
      String why =
          routes.description().removed().getOrDefault(host, "it is no longer part of the topology");
      link.retire(interruption(host, why));
    } else if (before.server(host).isKnown() && !now.isKnown() && !host.equals(origin)) {
      monitors.get(host).recheck();
      var unused = timer.schedule(() -> giveUp(link, now), OVERTAKEN_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Fails the running commands of a server that has not reported anything since the given
   * description.
   */
  private void giveUp(ServerLink link, ServerDescription then) {
    if (isOf(link) && then.equals(routes.description().server(link.host()))) {
      link.interrupt(interruption(link.host(), then.problem().why()));
    }
  }

  private static TapNetworkException interruption(HostAddress host, String why) {
    return new TapNetworkException("The command was abandoned on " + host + ": " + why);
  }

  private Routes routes(TopologyDescription description, LinkListener listener) {
    Map<HostAddress, ServerLink> links = new HashMap<>();
    for (HostAddress host : description.servers().keySet()) {
      ServerLink known = routes == null ? null : routes.links().get(host);
      links.put(host, known != null ? known : ServerLink.to(host, settings.link(), listener));
    }
    return new Routes(description, links, settings.times());
  }
}
