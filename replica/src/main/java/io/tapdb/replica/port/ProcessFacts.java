// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Facts about the process of a node, for commands that report them. */
public interface ProcessFacts {
  /** The version of TapDB. */
  String version();

  long pid();

  /** Host name and port, as clients would name this node. */
  String hostAndPort();

  /**
   * The address by which this node is listed in a set that is initiated without a configuration.
   */
  default String addressForNewSet() {
    return hostAndPort();
  }

  /** An address that is known to be this node's without a call to it. */
  default Optional<HostPort> certainAddress() {
    return Optional.empty();
  }

  /**
   * Says where this node listens, and which option makes it listen at the first of these hosts that
   * is this machine; empty if unknown. Resolves names, so it may block.
   */
  default String listeningHint(List<HostPort> hosts) {
    return "";
  }

  /** Where this node listens, if other machines can reach it there. */
  default Optional<String> publicAddresses() {
    return Optional.empty();
  }

  /** The time zone of the machine. */
  default ZoneId zone() {
    return ZoneOffset.UTC;
  }

  List<String> arguments();

  /** The options the process was started with, as {@code getCmdLineOpts} shows them. */
  Doc parsedOptions();

  /** System, operating system and processor, as {@code hostInfo} shows them. */
  Doc hostInfo();

  /** Memory of the process, as {@code serverStatus} shows it under {@code mem}. */
  Doc memory();

  /** Heap, direct and resident memory, as {@code serverStatus} shows them under {@code memory}. */
  default Doc memoryUse() {
    return Doc.EMPTY;
  }

  /**
   * What the process has spent since its start.
   *
   * @param processors how many it may use
   * @param pausedNanos how long the garbage collector has stopped it
   */
  record Usage(long cpuNanos, int processors, long pausedNanos) {}

  default Optional<Usage> usage() {
    return Optional.empty();
  }

  default Machine machine() {
    return Machine.UNKNOWN;
  }

  default Deployment deployment() {
    return Deployment.PLAIN;
  }

  /** Begins to count the bytes that the calling thread allocates; any thread may read the count. */
  default LongSupplier countAllocations() {
    return () -> 0;
  }

  /** Connections, as {@code serverStatus} shows them. */
  Doc connections();

  /** Open client connections, with or without a request. */
  default List<Connection> clients() {
    return List.of();
  }

  /**
   * The file system that stores the data.
   *
   * @param usedBytes space used, by any files
   * @param totalBytes its size
   */
  record Disk(long usedBytes, long totalBytes) {}

  Disk disk();

  /**
   * The log lines that are kept in memory.
   *
   * @param written number of lines since the start
   * @param newest the newest lines
   */
  record LogLines(long written, List<String> newest) {}

  /** The newest log lines, or only the startup warnings. */
  LogLines logLines(boolean startupWarningsOnly);

  /**
   * Renames the log file to a name with the time, and begins a new one; does nothing if the log is
   * not written to a file.
   *
   * @throws IOException if that fails; logging then continues to the old file
   */
  void rotateLog() throws IOException;

  /** Where audit events go; empty if the node keeps no audit log. */
  default Optional<AuditTrail> auditTrail() {
    return Optional.empty();
  }

  /** Its certificates and keys. */
  default TransportSecurity transport() {
    return TransportSecurity.NONE;
  }

  /** Breaks the lasting connection to a member, if there is one; it is then opened again. */
  default void reconnect(HostPort member) {}

  /** Shuts the process down cleanly, soon, with that exit code. */
  void shutDown(int exitCode);
}
