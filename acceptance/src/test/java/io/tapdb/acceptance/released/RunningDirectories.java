// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.FinalValidation;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.bson.BsonTimestamp;
import org.bson.Document;

/** The nodes on the directories of one set, or one standalone node, with a client for each. */
final class RunningDirectories implements AutoCloseable {
  private final List<ChildProcess> nodes = new ArrayList<>();
  private final List<TapClient> clients = new ArrayList<>();

  private RunningDirectories() {}

  /**
   * Starts the nodes side by side.
   *
   * @param ports the port for each directory; 0 for any
   * @param login {@code USER:PASSWORD@} of a user of {@code admin}, or empty
   */
  static RunningDirectories start(Map<Path, Integer> ports, List<String> options, String login)
      throws IOException {
    List<Future<ChildProcess>> starts = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Path directory : ports.keySet().stream().sorted().toList()) {
        List<String> all = new ArrayList<>(options);
        all.addAll(List.of("--port", ports.get(directory).toString()));
        all.addAll(List.of("--setParameter", "shutdownTimeoutMillisForSignaledShutdown=0"));
        starts.add(threads.submit(() -> NodeOnDirectory.process(directory, all)));
      }
    }
    RunningDirectories running = new RunningDirectories();
    starts.stream()
        .filter(start -> start.state() == Future.State.SUCCESS)
        .forEach(start -> running.nodes.add(start.resultNow()));
    for (Future<ChildProcess> start : starts) {
      if (start.state() == Future.State.FAILED) {
        running.close();
        throw new IOException("a node does not start", start.exceptionNow());
      }
    }
    running.nodes.forEach(node -> running.clients.add(connect(node.port(), login, "admin")));
    return running;
  }

  private static TapClient connect(int port, String login, String database) {
    return TapClient.connect(
        "tapdb://%s127.0.0.1:%d/%s?directConnection=true&retryWrites=false"
            .formatted(login, port, database));
  }

  /** Runs a command, also on a secondary. */
  static Document run(TapClient client, String database, String command) {
    return client
        .database(database)
        .withReadPreference(TapReadPreference.SECONDARY_PREFERRED)
        .runCommand(Document.parse(command));
  }

  /** Waits until a collection has a document that matches a filter. */
  static void awaitIn(TapClient client, String database, String collection, Document filter) {
    TestCluster.await(
        filter.toJson() + " to arrive in " + database + "." + collection,
        () -> client.database(database).collection(collection).countDocuments(filter) > 0);
  }

  /** The clients, in the order of the directories' names. */
  List<TapClient> all() {
    return clients;
  }

  TapClient at(int port) {
    return clients.get(nodes.stream().map(ChildProcess::port).toList().indexOf(port));
  }

  /** Waits for the node that takes writes. */
  TapClient primary() {
    TestCluster.await("a primary", () -> clients.stream().anyMatch(RunningDirectories::leads));
    return clients.stream().filter(RunningDirectories::leads).findAny().orElseThrow();
  }

  /** The address of the primary, for a tool. */
  String uri() {
    return "tapdb://127.0.0.1:" + nodes.get(clients.indexOf(primary())).port();
  }

  /** A new client of the primary, for another user. */
  TapClient primaryAs(String login, String database) {
    return connect(nodes.get(clients.indexOf(primary())).port(), login, database);
  }

  private static boolean leads(TapClient client) {
    return run(client, "admin", "{hello: 1}").getBoolean("isWritablePrimary");
  }

  /** Waits until all members serve reads, and know that the primary's last entry is committed. */
  void awaitEqual() {
    TapClient primary = primary();
    if (run(primary, "admin", "{hello: 1}").containsKey("setName")) {
      BsonTimestamp last = optime(status(primary), "appliedOpTime");
      for (TapClient member : clients) {
        TestCluster.await("a member to catch up", () -> hasReached(member, last));
      }
    }
  }

  /** Has the members compare their data until a pass leaves nothing out; its {@code comparison}. */
  Document compare() {
    TapClient primary = primary();
    run(primary, "admin", "{setParameter: 1, comparisonTimePercent: 100}");
    Supplier<Document> state =
        () -> run(primary, "admin", "{replSetHealth: 1}").get("comparison", Document.class);
    TestCluster.await(
        "a comparison of all members",
        () -> {
          Document now = state.get();
          if (now.containsKey("running")) {
            return false;
          }
          if (now.getEmbedded(List.of("last", "notCompared"), 1L) == 0) {
            return true;
          }
          run(primary, "admin", "{replSetCompare: 1}");
          return false;
        });
    return state.get();
  }

  private static boolean hasReached(TapClient member, BsonTimestamp last) {
    try {
      Document status = status(member);
      return List.of(1, 2).contains(status.getInteger("myState"))
          && optime(status, "appliedOpTime").compareTo(last) >= 0
          && optime(status, "lastCommittedOpTime").compareTo(last) >= 0;
    } catch (TapCommandException notYet) {
      // the member may be in the middle of a rollback
      return false;
    }
  }

  static Document status(TapClient member) {
    return run(member, "admin", "{replSetGetStatus: 1}");
  }

  private static BsonTimestamp optime(Document status, String name) {
    return status.getEmbedded(List.of("optimes", name, "ts"), new BsonTimestamp());
  }

  /** Ends all nodes like {@code kill -9}. */
  void kill() {
    nodes.forEach(ChildProcess::kill);
  }

  /** Stops the primary last, which avoids an election. */
  @Override
  public void close() {
    List<ChildProcess> inOrder = new ArrayList<>(nodes);
    for (int i = 0; i < clients.size(); i++) {
      if (nodes.get(i).isAlive() && leads(clients.get(i))) {
        inOrder.remove(nodes.get(i));
        inOrder.add(nodes.get(i));
      }
    }
    try {
      IntStream.range(0, clients.size())
          .filter(i -> nodes.get(i).isAlive())
          .forEach(i -> FinalValidation.of(() -> clients.get(i)));
    } finally {
      clients.forEach(TapClient::close);
      inOrder.forEach(ChildProcess::stop);
    }
  }
}
