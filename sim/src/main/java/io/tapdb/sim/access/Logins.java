// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.access;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.Connections;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Logs members in with their key, the operator and other sets as {@code root}, and all other
 * clients as {@code app}, on each connection between two processes. A login that fails is tried
 * again with the next request.
 */
public final class Logins implements Connections {
  /** How members are started. */
  public static final AccessSettings SETTINGS = AccessSettings.enforced(Conversations.KEY);

  private static final int UNAUTHORIZED = 13;

  private final SimNetwork network;
  private final List<SimMember> hosts;
  private final Conversations conversations;
  private final int operator;
  private final Map<List<Integer>, Link> links = new HashMap<>();
  private final Set<Integer> tools = new HashSet<>();
  private boolean hasUsers;

  /** A connection between two processes, and the requests that wait for its login. */
  private record Link(
      ProcessRun from, ProcessRun to, Connection connection, List<Runnable> waiting) {}

  /**
   * Logins for a set that has no users yet.
   *
   * @param operator the place of the operator, who works on the members' own machines
   */
  public Logins(SimNetwork network, List<SimMember> hosts, int operator, RandomGenerator random) {
    this.network = network;
    this.hosts = hosts;
    this.operator = operator;
    tools.add(operator);
    this.conversations = new Conversations(random);
  }

  Conversations conversations() {
    return conversations;
  }

  /** The command that creates a user of {@code admin} with the password that clients use. */
  public static Doc createUser(String name, String role, String writeConcern) {
    return Json.parse(
        String.format(
            Locale.ROOT,
            "{createUser: '%s', pwd: '%s', roles: [%s], mechanisms: ['SCRAM-SHA-256'],"
                + " writeConcern: %s}",
            name,
            Conversations.PASSWORD,
            role,
            writeConcern));
  }

  /** From now on the operator logs in, instead of using the localhost exception. */
  public void rootExists() {
    hasUsers = true;
  }

  /** Lets a tool at that place log in as the operator does. */
  public void addTool(int place) {
    tools.add(place);
  }

  static boolean isRefused(Doc reply) {
    return reply.get("code").isNumber() && reply.get("code").int32() == UNAUTHORIZED;
  }

  @Override
  public void use(
      ProcessRun caller, int to, Doc request, Consumer<Connection> ready, Runnable refused) {
    Link link = link(caller, to);
    Connection connection = link.connection();
    boolean isMember = hosts.stream().anyMatch(host -> host.place() == caller.owner());
    boolean needsNone = !isMember && (!hasUsers || "hello".equals(request.firstName()));
    if (needsNone || (link.waiting().isEmpty() && connection.identity().isLoggedIn())) {
      ready.accept(connection);
      return;
    }
    link.waiting()
        .add(
            () -> {
              if (connection.identity().isLoggedIn()) {
                ready.accept(connection);
              } else {
                refused.run();
              }
            });
    if (link.waiting().size() == 1) {
      logIn(link, isMember);
    }
  }

  private void logIn(Link link, boolean isMember) {
    Dispatcher node = SimMember.at(hosts, link.to().owner()).dispatcher();
    Runnable ended =
        () -> {
          List<Runnable> due = List.copyOf(link.waiting());
          link.waiting().clear();
          due.forEach(Runnable::run);
        };
    if (isMember) {
      conversations.asMember(node, link.connection(), ended);
    } else {
      String user =
          tools.contains(link.from().owner()) || network.isMember(link.from()) ? "root" : "app";
      conversations.asUser(user, node, link.connection(), ended);
    }
  }

  /** A connection ends with either of its processes. */
  private Link link(ProcessRun caller, int to) {
    ProcessRun listener = SimMember.at(hosts, to).listener();
    return links.compute(
        List.of(caller.owner(), to),
        (places, known) ->
            known != null && known.from() == caller && known.to() == listener
                ? known
                : new Link(caller, listener, connect(caller.owner(), to), new ArrayList<>()));
  }

  private Connection connect(int from, int to) {
    Connection plain = network.connection(from, to);
    Connection made = new Connection(plain.id(), from == operator ? "127.0.0.1:1" : plain.remote());
    made.replyBytes(plain.replyBytes());
    return made;
  }
}
