// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.port.AuditTrail;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Deployment;
import io.tapdb.replica.port.Machine;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.TransportSecurity;
import io.tapdb.replica.slow.Secrets;
import io.tapdb.server.config.MemoryPlan;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.machine.LinuxMachine;
import io.tapdb.server.port.ListenAddresses;
import io.tapdb.server.port.PortListener;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The process that a node runs in. */
final class RealProcess implements ProcessFacts {
  private final ServerOptions options;
  private final ListenAddresses addresses;
  private final List<String> arguments;
  private final ServerLog log;
  private final PortListener port;
  private final TransportSecurity transport;
  private final Consumer<HostPort> reconnect;
  private final Hosting hosting;
  private final Machine machine = new LinuxMachine(Path.of("/"));
  private volatile int boundPort;
  private volatile Deployment deployment;

  /** Facts about this process; the port is set when it is known. */
  RealProcess(
      ServerOptions options,
      ListenAddresses addresses,
      List<String> arguments,
      ServerLog log,
      PortListener port,
      TransportSecurity transport,
      Consumer<HostPort> reconnect,
      Hosting hosting) {
    this.hosting = hosting;
    this.options = options;
    this.addresses = addresses;
    this.arguments = arguments;
    this.log = log;
    this.port = port;
    this.transport = transport;
    this.reconnect = reconnect;
    this.boundPort = options.port();
    Deployment.Supervisor runBy =
        hosting.isGuest()
            ? Deployment.Supervisor.LAUNCHER
            : Supervisors.of(pid(), hosting.environment(), options.dataDirectory());
    this.deployment = new Deployment(runBy, 0, false);
  }

  void boundPort(int number) {
    boundPort = number;
  }

  void servesConsole(int httpPort, boolean https) {
    deployment = new Deployment(deployment.runBy(), httpPort, https);
  }

  @Override
  public Deployment deployment() {
    return deployment;
  }

  @Override
  public Optional<Usage> usage() {
    return Optional.of(ProcessTime.usage());
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public String version() {
    return Version.TEXT;
  }

  @Override
  public void reconnect(HostPort member) {
    reconnect.accept(member);
  }

  @Override
  public long pid() {
    return ProcessHandle.current().pid();
  }

  @Override
  public String hostAndPort() {
    return OwnAddress.machineName() + ":" + boundPort;
  }

  @Override
  public String addressForNewSet() {
    return new OwnAddress(addresses, boundPort).forNewSet();
  }

  /** Spares a guest that is a set of one the start of gRPC's client, a fifth of its own. */
  @Override
  public Optional<HostPort> certainAddress() {
    return hosting.isGuest()
        ? HostPort.parse(options.bindAddress() + ":" + options.port())
        : Optional.empty();
  }

  @Override
  public String listeningHint(List<HostPort> hosts) {
    return new OwnAddress(addresses, boundPort).hint(hosts);
  }

  @Override
  public Optional<String> publicAddresses() {
    return addresses.isLocalOnly() ? Optional.empty() : Optional.of(options.bindAddress());
  }

  @Override
  public Optional<AuditTrail> auditTrail() {
    return log.auditTrail();
  }

  @Override
  public ZoneId zone() {
    return ZoneId.systemDefault();
  }

  @Override
  public List<String> arguments() {
    return arguments;
  }

  @Override
  public Doc parsedOptions() {
    DocWriter shown = new DocWriter();
    shown.open("net").put("bindIp", options.bindAddress()).put("port", boundPort);
    options.security().show("net.tls", shown);
    shown
        .close()
        .open("storage")
        .put("dbPath", options.dataDirectory().toString())
        .put("engine", options.storageEngine())
        .put("oplogMinRetentionHours", options.oplogMinRetentionHours())
        .close();
    if (options.logFile() != null) {
      shown
          .open("systemLog")
          .put("destination", "file")
          .put("logRotate", log.rotation().toString())
          .put("path", options.logFile().toString())
          .close();
    }
    String memory = MemoryPlan.ofProcess().wanted();
    if (memory != null) {
      shown.open("processManagement").put("memoryMB", memory).close();
    }
    showReplication(shown);
    options.security().show("security", shown);
    if (!options.parameters().isEmpty()) {
      shown.open("setParameter");
      options
          .parameters()
          .forEach((name, value) -> shown.put(name, Secrets.isSecret(name) ? Secrets.MASK : value));
      shown.close();
    }
    return shown.build();
  }

  private void showReplication(DocWriter shown) {
    if (options.setName().isEmpty() && options.oplogMegabytes() == 0) {
      return;
    }
    shown.open("replication");
    if (!options.setName().isEmpty()) {
      shown.put("replSetName", options.setName());
    }
    if (!options.members().isEmpty()) {
      shown.put("members", options.members().toString());
    }
    if (options.oplogMegabytes() > 0) {
      shown.put("oplogSizeMB", options.oplogMegabytes());
    }
    shown.close();
  }

  @Override
  public Doc hostInfo() {
    Runtime runtime = Runtime.getRuntime();
    return new DocWriter()
        .open("system")
        .putDate("currentTime", System.currentTimeMillis())
        .put("hostname", OwnAddress.machineName())
        .put("cpuAddrSize", 64)
        .put("memSizeMB", MachineMemory.totalBytes() >> 20)
        .put("memLimitMB", MachineMemory.totalBytes() >> 20)
        .put("numCores", runtime.availableProcessors())
        .put("numCoresAvailableToProcess", runtime.availableProcessors())
        .put("cpuArch", System.getProperty("os.arch"))
        .put("numaEnabled", false)
        .close()
        .open("os")
        .put("type", System.getProperty("os.name"))
        .put("name", System.getProperty("os.name"))
        .put("version", System.getProperty("os.version"))
        .close()
        .open("extra")
        .put("javaVersion", Runtime.version().toString())
        .put("javaVendor", System.getProperty("java.vendor"))
        .put("maxHeapMB", runtime.maxMemory() >> 20)
        .close()
        .build();
  }

  @Override
  public Doc memory() {
    return ProcessMemory.summary();
  }

  @Override
  public Doc memoryUse() {
    return ProcessMemory.use();
  }

  @Override
  public LongSupplier countAllocations() {
    return ProcessMemory.countAllocations();
  }

  @Override
  public Doc connections() {
    return new DocWriter()
        .put("current", port.openConnections())
        .put("available", Math.max(0, port.maxConnections() - port.openConnections()))
        .put("totalCreated", port.acceptedConnections())
        .put("rejected", port.rejectedConnections())
        .build();
  }

  @Override
  public List<Connection> clients() {
    return port.clients();
  }

  @Override
  public Disk disk() {
    // a FileStore is looked up in the mount table, which a process may be unable to read
    File directory = options.dataDirectory().toFile();
    return new Disk(
        directory.getTotalSpace() - directory.getUsableSpace(), directory.getTotalSpace());
  }

  @Override
  public LogLines logLines(boolean startupWarningsOnly) {
    return log.lines(startupWarningsOnly);
  }

  @Override
  public void rotateLog() throws IOException {
    log.rotate();
  }

  @Override
  public TransportSecurity transport() {
    return transport;
  }

  /** Shuts down on a thread of its own, so that the reply to the request can still be sent. */
  @Override
  public void shutDown(int exitCode) {
    hosting.exit().accept(exitCode);
  }
}
