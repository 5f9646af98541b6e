// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.netty.channel.Channel;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.io.FileSpill;
import io.tapdb.engine.store.io.RocksLibrary;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.oplog.io.FileDisk;
import io.tapdb.replica.ReplicaNode;
import io.tapdb.replica.health.Exposure;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.grpc.GrpcFrontEnd;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.peer.LinkNetwork;
import io.tapdb.server.peer.PeerNetwork;
import io.tapdb.server.peer.ReplicationService;
import io.tapdb.server.port.ConnectionAccount;
import io.tapdb.server.port.FreeAddress;
import io.tapdb.server.port.ListenAddresses;
import io.tapdb.server.port.PortListener;
import io.tapdb.server.security.NodeSecurity;
import io.tapdb.server.wire.Compressors;
import io.tapdb.server.wire.WireFrontEnd;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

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
  private static final int LOG_FEW_FILES = 22184;
  private static final int LOG_MEMORY_ENGINE = 7310055;
  private static final int LOG_NOT_LEFT = 7310056;
  private static final int LOG_PARTS_LOST = 7310058;
  private static final int LOG_DIRECTORY_OPEN = 7310077;
  private static final int FAULT_EXIT = 14;
  private static final long LEAVE_SECONDS = 20;
  private static final int NETWORK_THREADS = 2;

  /** With that many open files allowed, no warning is needed. */
  private static final int MANY_CONNECTIONS = 5000;

  private static final int RECOMMENDED_FILES = 64_000;
  private static final long MIN_OPLOG_BYTES = 990L << 20;
  private static final long MAX_OPLOG_BYTES = 50L << 30;
  private static final int OPLOG_SHARE_OF_DISK = 20;

  private final ListenAddresses addresses;
  private final ServerLog log;
  private final NodeSecurity security;
  private final DataDirectory directory;
  private final NodeWorkers workers;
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
      LinkNetwork.Ways ways)
      throws IOException {
    this.security = security;
    this.addresses = addresses;
    this.log = log;
    this.boundPort = options.port();
    this.directory = DataDirectory.open(options.dataDirectory(), options.storageEngine());
    try {
      // fail before the data is opened, which may take long
      FreeAddress.check(addresses.withPort(options.port()));
    } catch (IOException taken) {
      directory.close();
      throw taken;
    }
    warnOfDirectory();
    Limits limits = Limits.ofHeap(Runtime.getRuntime().maxMemory());
    this.workers =
        new NodeWorkers(
            limits.workers(), limits.workerQueue(), Runtime.getRuntime().maxMemory(), this::fault);
    OplogSettings oplog = OplogSettings.ofSize(oplogBytes(options));
    this.port = new PortListener(portSettings(OpenFiles.ofProcess(), limits, oplog));
    this.network = new PeerNetwork(() -> boundPort, this::fault, security, log);
    this.process =
        new RealProcess(options, addresses, arguments, log, port, security, network::reconnect);
    this.otherSets = network.otherSets(ways);
    this.node =
        ReplicaNode.open(
            new NodeSettings(
                options.setName(),
                Runtime.getRuntime().maxMemory(),
                oplog,
                options.oplogMinRetentionHours(),
                options.isVolatile(),
                limits,
                security.otherParameters(),
                security.access(),
                options.members()),
            ports(options, process));
    port.setConnectionListener(node.log());
    port.chargeTo(new ConnectionAccount(node.memory(), node.log(), System::nanoTime));
    AtomicLong connectionIds = new AtomicLong();
    this.grpc = new GrpcFrontEnd(port, node.dispatcher(), limits, connectionIds, workers.packers());
    this.wire =
        new WireFrontEnd(
            node.dispatcher(),
            limits,
            connectionIds,
            node.log(),
            workers.packers(),
            Compressors.load(directory.part("scratch"), log));
    this.replication = network.service(node.dispatcher(), node.streams(), connectionIds);
    grpc.serveMembers(replication);
  }

  private void warnOfDirectory() {
    if (!directory.lost().isEmpty()) {
      log.warn(
          NodeLog.Component.STORAGE,
          LOG_PARTS_LOST,
          "Parts of the data folder were missing and are made anew; what they held comes back from"
              + " the oplog, as far as that reaches",
          new DocWriter().put("parts", String.join(", ", directory.lost())));
    }
    if (directory.isOpenToOthers()) {
      log.warn(
          NodeLog.Component.STORAGE,
          LOG_DIRECTORY_OPEN,
          "Other users of this machine can read the data folder, with all documents and password"
              + " keys; run chmod 700 on it",
          new DocWriter().put("dbPath", directory.path().toString()));
    }
  }

  /** Connects the parts that decide who may connect and log in. */
  private void protect() {
    security.parameters().forEach(node.parameters()::addOfProcess);
    security.onNewWayToConnect(network::reconnect);
    security.onNewLinkCredential(otherSets::reconnect);
    node.failPoints().onDropConnections(network::cutOff);
    grpc.takeLogins(node.access(), node.log());
    port.protect(
        new PortListener.Security(
            security.encryption(), security.isLoginRequired(), replication::logIn));
  }

  private PortListener.Settings portSettings(OpenFiles files, Limits limits, OplogSettings oplog) {
    int connections = files.connections(limits.connections(), oplog);
    if (connections < Math.min(limits.connections(), MANY_CONNECTIONS)) {
      log.warn(
          NodeLog.Component.CONTROL,
          LOG_FEW_FILES,
          "This process may have few files open, so there can be few connections; raise the limit"
              + " (ulimit -n)",
          new DocWriter()
              .put("openFilesLimit", files.most())
              .put("maxConnections", connections)
              .put("recommendedMinimum", RECOMMENDED_FILES));
    }
    return PortListener.Settings.of(NETWORK_THREADS, connections, files.memberConnections());
  }

  private void listen(ServerOptions options) throws IOException {
    protect();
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
        new NodeProcess(options, addresses, arguments, log, security, security::wayOf);
    process.node.exposure().ifPresent(process::warnOf);
    try {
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
        LinkNetwork.Ways.NONE);
  }

  /** Also on standard error, which is seen even if the log goes to a file. */
  private void warnOf(Exposure exposure) {
    log.warn(NodeLog.Component.CONTROL, LOG_NOT_LOCAL, Exposure.TEXT, exposure.attributes());
    System.err.println("tapdb: WARNING: " + exposure);
  }

  /** Starts the backstop; only for a node that has the JVM to itself. */
  public void watchHeap() {
    Thread.ofPlatform()
        .daemon()
        .name("backstop")
        .uncaughtExceptionHandler((thread, cause) -> fault(cause))
        .start(() -> new JvmHeap().watch(node::backstop));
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

  private static long oplogBytes(ServerOptions options) throws IOException {
    if (options.oplogMegabytes() > 0) {
      return options.oplogMegabytes() << 20;
    }
    long free = options.dataDirectory().toFile().getUsableSpace();
    return Math.clamp(free / OPLOG_SHARE_OF_DISK, MIN_OPLOG_BYTES, MAX_OPLOG_BYTES);
  }

  private NodePorts ports(ServerOptions options, RealProcess process) throws IOException {
    Path scratch = directory.part("scratch");
    RocksLibrary.load(scratch);
    return new NodePorts(
        new FileDisk(directory.part("oplog")),
        new DirectoryStores(directory, options),
        () -> new FileSpill(scratch),
        new SystemClock(),
        new SharedRandom(),
        workers,
        new Threads(this::fault),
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

  /** Ends the process at once: memory can no longer be trusted, the disk can. */
  private void fault(Throwable cause) {
    try {
      report(cause);
    } finally {
      // halts even if memory or disk are too damaged to report the fault
      Runtime.getRuntime().halt(FAULT_EXIT);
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
    otherSets.close();
    network.close();
    port.close();
    security.close();
    directory.close();
    log.info(NodeLog.Component.CONTROL, LOG_CLOSED, "Shut down");
  }
}
