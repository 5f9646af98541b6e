// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.netty.channel.Channel;
import io.tapdb.commands.ReplicaNode;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.io.FileSpill;
import io.tapdb.engine.store.io.RocksLibrary;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.health.Exposure;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.script.QuickJs;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.grpc.GrpcFrontEnd;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.peer.LinkNetwork;
import io.tapdb.server.peer.PeerNetwork;
import io.tapdb.server.peer.ReplicationService;
import io.tapdb.server.port.ConnectionAccount;
import io.tapdb.server.port.ListenAddresses;
import io.tapdb.server.port.PortListener;
import io.tapdb.server.security.NodeSecurity;
import io.tapdb.server.wire.WireFrontEnd;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A node as a process: data directory, log, threads, port and shutdown. */
public final class NodeProcess implements AutoCloseable {
  /** The message of the log line that says that the node serves. */
  public static final String READY = "Waiting for connections";

  private static final int LOG_STARTING = 4615611;
  private static final int LOG_READY = 23016;
  private static final int LOG_SHUTDOWN = 7310050;
  private static final int LOG_CLOSED = 7310051;
  private static final int LOG_FAULT = 7310052;
  private static final int LOG_NOT_LOCAL = 7310053;
  private static final int LOG_UNKNOWN_PROTOCOL = 7310054;
  private static final int LOG_MEMORY_ENGINE = 7310055;
  private static final int LOG_NOT_LEFT = 7310056;
  private static final long LEAVE_SECONDS = 20;

  private final ListenAddresses addresses;
  private final ServerLog log;
  private final NodeSecurity security;
  private final DataDirectory directory;
  private final DirectoryStores stores;
  private final Hosting hosting;
  private final NodeWorkers workers;
  private final Threads threads = new Threads(this::fault);
  private final PortListener port;
  private final GrpcFrontEnd grpc;
  private final WireFrontEnd wire;
  private final ReplicaNode node;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final RealProcess process;
  private final PeerNetwork network;
  private final LinkNetwork otherSets;
  private final ReplicationService replication;
  private volatile int boundPort;

  private NodeProcess(
      ServerOptions options,
      ListenAddresses addresses,
      List<String> arguments,
      ServerLog log,
      NodeSecurity security,
      LinkNetwork.Ways ways,
      Hosting hosting)
      throws IOException {
    this.security = security;
    this.addresses = addresses;
    this.log = log;
    this.boundPort = options.port();
    this.hosting = hosting;
    Limits limits = Limits.ofHeap(hosting.heapBytes(), hosting.borrowableBytes());
    int connections = MachineShare.wantedConnections(options, limits);
    this.directory = MachineShare.directory(options, addresses, log);
    this.stores = new DirectoryStores(directory, options, hosting);
    // a guest leaves most processors to its host
    int processors = hosting.isGuest() ? 1 : Runtime.getRuntime().availableProcessors();
    ThreadCounts threads = ThreadCounts.of(processors, limits.workers(), hosting.heapBytes());
    BufferGate gate = BufferGate.ofJvm();
    this.workers = new NodeWorkers(threads.workers(), limits.workerQueue(), gate, this::fault);
    OplogSettings oplog = OplogSettings.ofSize(MachineShare.oplogBytes(options));
    this.port =
        new PortListener(MachineShare.portSettings(threads.loops(), connections, oplog, log));
    List<String> compressors = MachineShare.compressors(options, hosting, directory, log);
    this.network = new PeerNetwork(() -> boundPort, this::fault, security, compressors, log);
    this.process =
        new RealProcess(
            options, addresses, arguments, log, port, security, network::reconnect, hosting);
    this.otherSets = network.otherSets(ways, gate::admitAtOnce);
    this.node = openNode(options, oplog, limits);
    stores.delayReads(node.parameters().storeReadDelayMicros::get);
    port.setConnectionListener(node.log());
    port.chargeTo(new ConnectionAccount(node.memory(), node.log(), System::nanoTime));
    AtomicLong connectionIds = new AtomicLong();
    this.grpc = new GrpcFrontEnd(port, node.dispatcher(), limits, connectionIds, workers.packers());
    this.wire =
        new WireFrontEnd(
            node.dispatcher(), limits, connectionIds, node.log(), workers.packers(), compressors);
    this.replication = network.service(node.dispatcher(), node.streams(), connectionIds);
    grpc.serveMembers(replication);
  }

  private ReplicaNode openNode(ServerOptions options, OplogSettings oplog, Limits limits)
      throws IOException {
    try {
      return ReplicaNode.open(
          new NodeSettings(
              options.setName(),
              hosting.heapBytes(),
              oplog,
              options.oplogMinRetentionHours(),
              options.isVolatile(),
              limits,
              security.otherParameters(),
              security.access(),
              options.members()),
          ports());
    } catch (IOException | RuntimeException refused) {
      workers.stop();
      endThreads();
      directory.close();
      throw refused;
    }
  }

  /** Connects the parts that decide who may connect and log in. */
  private void protect() {
    security.parameters().forEach(node.parameters()::addOfProcess);
    security.fetchKeys();
    security.onNewWayToConnect(network::reconnect);
    security.onNewLinkCredential(otherSets::reconnect);
    node.failPoints().onDropConnections(network::cutOff);
    grpc.takeLogins(node.access(), node.log());
    port.protect(
        new PortListener.Security(
            security.encryption(), security.isLoginRequired(), replication::logIn));
  }

  private void listen(ServerOptions options) throws IOException {
    node.history().resume();
    boundPort = port.listen(addresses.withPort(options.port()), grpc.start(), this::notGrpc);
    process.boundPort(boundPort);
  }

  /**
   * Starts a node; it serves when this returns.
   *
   * @throws IOException if it cannot start; the message says what to do
   */
  public static NodeProcess start(ServerOptions options, List<String> arguments, ServerLog log)
      throws IOException {
    return start(options, arguments, log, Hosting.OWN_JVM, node -> {});
  }

  /** The same in any JVM, with a step before the node listens. */
  public static NodeProcess start(
      ServerOptions options,
      List<String> arguments,
      ServerLog log,
      Hosting hosting,
      Consumer<ReplicaNode> prepare)
      throws IOException {
    long begun = System.nanoTime();
    log.info(
        NodeLog.Component.CONTROL,
        LOG_STARTING,
        "TapDB starting",
        new DocWriter()
            .put("pid", ProcessHandle.current().pid())
            .put("port", options.port())
            .put("dbPath", options.dataDirectory().toString())
            .put("storageEngine", options.storageEngine()));
    ListenAddresses addresses = ListenAddresses.parse(options.bindAddress());
    if (options.isVolatile()) {
      log.warn(
          NodeLog.Component.STORAGE,
          LOG_MEMORY_ENGINE,
          options.setName().isEmpty()
              ? "The data of this node are in memory only: a restart brings them back from the"
                  + " oplog while it still begins with the first write, and begins empty after"
                  + " that"
              : "The data of this member are in memory only: after a restart it needs an initial"
                  + " sync",
          new DocWriter());
    }
    NodeSecurity security = new NodeSecurity(options.security(), options.parameters(), log);
    NodeProcess process =
        new NodeProcess(options, addresses, arguments, log, security, security::wayOf, hosting);
    process.node.exposure().ifPresent(process::warnOf);
    try {
      process.protect();
      prepare.accept(process.node);
      process.listen(options);
    } catch (IOException refused) {
      process.close();
      throw refused;
    }
    log.info(
        NodeLog.Component.NETWORK,
        LOG_READY,
        READY,
        new DocWriter()
            .put("port", process.boundPort)
            .put("startMillis", (System.nanoTime() - begun) / 1_000_000));
    log.started();
    return process;
  }

  /** Starts a node that listens nowhere, for a tool that uses it through {@link #node}. */
  public static NodeProcess embed(ServerOptions options, ServerLog log) throws IOException {
    NodeSecurity security = new NodeSecurity(options.security(), options.parameters(), log);
    return new NodeProcess(
        options,
        ListenAddresses.parse(options.bindAddress()),
        List.of(),
        log,
        security,
        LinkNetwork.Ways.NONE,
        Hosting.IN_TOOL);
  }

  /**
   * Starts a node that takes no port, and has only the clients that are given to {@link #connect}.
   */
  public static NodeProcess unreachable(ServerOptions options, ServerLog log, Hosting hosting)
      throws IOException {
    NodeSecurity security = new NodeSecurity(options.security(), options.parameters(), log);
    ListenAddresses none = new ListenAddresses(List.of());
    return new NodeProcess(options, none, List.of(), log, security, LinkNetwork.Ways.NONE, hosting);
  }

  /** Connects a new socket of this JVM, for the wire protocol. */
  public void connect(Socket client) throws IOException {
    port.connect(client, this::notGrpc);
  }

  /** A place for temporary files, which the next start deletes. */
  public Path scratch(String name) {
    return directory.part("scratch").resolve(name);
  }

  /** Also on standard error, which is seen even if the log goes to a file. */
  private void warnOf(Exposure exposure) {
    log.warn(NodeLog.Component.CONTROL, LOG_NOT_LOCAL, Exposure.TEXT, exposure.attributes());
    System.err.println("tapdb: WARNING: " + exposure);
  }

  /** Starts the circuit breaker and the cache's loans; only for a node with a JVM of its own. */
  public void watchHeap(ServerOptions options) {
    startDaemon("backstop", () -> new JvmHeap().watch(node::circuitBreaker));
    if (!options.isVolatile()) {
      startDaemon("lender", new CacheLender(stores.cache(), node.memory(), options, log));
    }
  }

  private void startDaemon(String name, Runnable work) {
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .uncaughtExceptionHandler((thread, cause) -> fault(cause))
        .start(work);
  }

  /** Lets other members tell where its console is. */
  public void servesConsole(int httpPort, boolean https) {
    process.servesConsole(httpPort, https);
  }

  /** The addresses it listens on. */
  public ListenAddresses addresses() {
    return addresses;
  }

  /** Its certificates and keys. */
  public NodeSecurity security() {
    return security;
  }

  /** The port it listens on. */
  public int port() {
    return boundPort;
  }

  /** The replica set member that runs in the process. */
  public ReplicaNode node() {
    return node;
  }

  private NodePorts ports() throws IOException {
    Path scratch = directory.part("scratch");
    RocksLibrary.load(scratch);
    return new NodePorts(
        new FileDisk(
            directory.part("oplog"),
            hosting.isGuest(),
            !hosting.isTemporary(),
            hosting.isGuest() ? FileDisk.Blocks.NONE : new Fallocate()),
        stores,
        () -> new FileSpill(scratch),
        host -> new QuickJs().open(host),
        new SystemClock(),
        new SharedRandom(),
        workers,
        threads,
        network.peers(),
        otherSets,
        log,
        process,
        this::fault);
  }

  private void notGrpc(Channel connection, int firstBytes) {
    if (wire.speaks(firstBytes)) {
      wire.serve(connection);
      return;
    }
    log.warn(
        NodeLog.Component.NETWORK,
        LOG_UNKNOWN_PROTOCOL,
        "A connection that speaks neither gRPC nor the wire protocol was closed",
        new DocWriter()
            .put("remote", String.valueOf(connection.remoteAddress()))
            .put("firstBytes", String.format(Locale.ROOT, "%08x", firstBytes)));
    var unused = connection.close();
  }

  /** Ends the node at once: memory can no longer be trusted, the disk can. */
  private void fault(Throwable cause) {
    try {
      report(cause);
    } finally {
      // halts even if memory or disk are too damaged to report the fault
      hosting.halt().accept(cause);
    }
  }

  private void report(Throwable cause) {
    StringWriter trace = new StringWriter();
    cause.printStackTrace(new PrintWriter(trace));
    log.write(
        new NodeLog.Event(
            NodeLog.Severity.FATAL,
            NodeLog.Component.CONTROL,
            LOG_FAULT,
            FaultKind.of(cause).message(),
            new DocWriter()
                .put("error", String.valueOf(cause.getMessage()))
                .put("trace", trace.toString())
                .build()));
  }

  /** Steps down while other members can still be reached. */
  private void leaveSet() {
    CountDownLatch gone = new CountDownLatch(1);
    node.leave(gone::countDown);
    try {
      if (!gone.await(LEAVE_SECONDS, TimeUnit.SECONDS)) {
        log.warn(
            NodeLog.Component.REPL,
            LOG_NOT_LEFT,
            "The other members did not confirm in time that this member shuts down",
            new DocWriter());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops serving, writes everything to disk and unlocks the directory. */
  @Override
  public void close() throws IOException {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    log.info(NodeLog.Component.CONTROL, LOG_SHUTDOWN, "Shutting down");
    leaveSet();
    port.stopListening();
    replication.goodbye();
    grpc.close();
    node.close();
    endThreads();
    directory.close();
    log.info(NodeLog.Component.CONTROL, LOG_CLOSED, "Shut down");
  }

  /** How a node ends whose JVM goes on. */
  public enum Ending {
    /** A primary hands over, and the oplog is completed. */
    HANDOVER,
    /** The oplog is completed; for a set that ends as a whole. */
    COMMIT,
    /** Clients, members and files see what they would after {@code kill -9}. */
    CRASH
  }

  /**
   * Ends a node whose JVM goes on. Its stores are closed after its last thread has ended, because a
   * late call into them would crash that JVM. The next start replays the oplog.
   */
  public void end(Ending how) throws IOException {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    if (how == Ending.HANDOVER) {
      leaveSet();
      replication.goodbye();
    }
    port.disconnect();
    boolean quiet = node.stop();
    node.data().halt();
    grpc.close();
    if (!endThreads() || !(quiet || workers.stop())) {
      throw new IOException("some requests did not end, so " + directory.path() + " stays open");
    }
    try (directory) {
      node.data().release(how != Ending.CRASH);
      if (how != Ending.CRASH) {
        node.history().close();
      }
    }
  }

  private boolean endThreads() {
    boolean ended = threads.stop();
    otherSets.close();
    network.close();
    port.close();
    security.close();
    return ended;
  }
}
