// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.store.io.BlockCompressor;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.parameter.Parameter;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.port.FreeAddress;
import io.tapdb.server.port.ListenAddresses;
import io.tapdb.server.port.PortListener;
import io.tapdb.server.wire.Compressors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What a starting node takes of its machine: a directory, disk space and open files. */
final class MachineShare {
  private static final int LOG_FEW_FILES = 22184;
  private static final int LOG_PARTS_LOST = 7310058;
  private static final int LOG_DIRECTORY_OPEN = 7310077;

  /** With that many open files allowed, no warning is needed. */
  private static final int MANY_CONNECTIONS = 5000;

  private static final int RECOMMENDED_FILES = 64_000;
  private static final long MIN_OPLOG_BYTES = 990L << 20;
  private static final long MAX_OPLOG_BYTES = 50L << 30;
  private static final int OPLOG_SHARE_OF_DISK = 20;

  private MachineShare() {}

  /** Locks the data directory, which is neither created nor changed if the port is taken. */
  static DataDirectory directory(ServerOptions options, ListenAddresses addresses, NodeLog log)
      throws IOException {
    Path path = options.dataDirectory();
    try {
      FreeAddress.check(addresses.withPort(options.port()));
    } catch (IOException taken) {
      // of a node that is started twice, the directory says more: it names the process
      if (!Files.isDirectory(path) || DataDirectory.processUsing(path) == null) {
        throw taken;
      }
    }
    DataDirectory directory = DataDirectory.open(path, options.storageEngine());
    warnOf(directory, log);
    return directory;
  }

  private static void warnOf(DataDirectory directory, NodeLog log) {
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
          "Other users of this machine can read the data directory, with all documents and password"
              + " keys; run chmod 700 on it",
          new DocWriter().put("dbPath", directory.path().toString()));
    }
  }

  /** The limit that the heap and the operator set. The port is made before the node reads that. */
  static int wantedConnections(ServerOptions options, Limits limits) {
    long max = valueOf(new Parameters().maxIncomingConnections, options);
    return Math.min(limits.connections(), (int) max);
  }

  /** The compressors that the operator wants and this process can load. */
  static List<String> compressors(
      ServerOptions options, Hosting hosting, DataDirectory directory, NodeLog log)
      throws IOException {
    List<String> usable =
        hosting.isGuest()
            ? Compressors.OF_THE_JDK
            : Compressors.load(directory.part("scratch"), log);
    return Compressors.choose(
        valueOf(new Parameters().networkMessageCompressors, options), usable, log);
  }

  static BlockCompressor blockCompressor(ServerOptions options) {
    return BlockCompressor.named(valueOf(new Parameters().blockCompressor, options));
  }

  private static <T> T valueOf(Parameter<T> parameter, ServerOptions options) {
    String given = options.parameters().get(parameter.name());
    if (given != null) {
      parameter.set(Value.of(given));
    }
    return parameter.get();
  }

  static PortListener.Settings portSettings(
      int loops, int wanted, OplogSettings oplog, NodeLog log) {
    OpenFiles files = OpenFiles.ofProcess();
    int connections = files.connections(wanted, oplog);
    if (connections < Math.min(wanted, MANY_CONNECTIONS)) {
      log.warn(
          NodeLog.Component.CONTROL,
          LOG_FEW_FILES,
          "This process may have few files open, so there can be few connections; raise the limit"
              + " (ulimit -n)",
          new DocWriter()
              .put("openFilesLimit", files.max())
              .put("maxConnections", connections)
              .put("recommendedMinimum", RECOMMENDED_FILES));
    }
    return PortListener.Settings.of(loops, connections, files.memberConnections());
  }

  static long oplogBytes(ServerOptions options) {
    if (options.oplogMegabytes() > 0) {
      return options.oplogMegabytes() << 20;
    }
    long free = options.dataDirectory().toFile().getUsableSpace();
    return Math.clamp(free / OPLOG_SHARE_OF_DISK, MIN_OPLOG_BYTES, MAX_OPLOG_BYTES);
  }
}
