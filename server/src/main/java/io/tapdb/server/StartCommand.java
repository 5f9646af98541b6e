// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.config.AuditOptions;
import io.tapdb.server.config.ConfigFile;
import io.tapdb.server.config.EmptyFlags;
import io.tapdb.server.config.MemoryPlan;
import io.tapdb.server.config.MongodFlags;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.Rotation;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.port.ListenAddresses;
import io.tapdb.server.process.NodeProcess;
import io.tapdb.server.process.Version;
import io.tapdb.server.rehearsal.Rehearsal;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code tapdb start}: runs a node in the foreground until it is stopped. */
@Command(
    name = "tapdb start",
    description = "Starts a node in the foreground.",
    mixinStandardHelpOptions = true,
    version = "tapdb " + Version.TEXT,
    sortOptions = false)
final class StartCommand implements Callable<Integer> {
  private static final int LOG_WITHOUT_EFFECT = 7310072;
  private static final int LOG_TOO_MUCH_MEMORY = 7310719;
  private static final double MAX_RETENTION_HOURS = 1e6;

  @Spec private CommandSpec spec;

  private final ShutdownHook end;

  @Option(
      names = "--dbpath",
      paramLabel = "DIR",
      description = "data directory; created if missing")
  private Path dbpath;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "port to listen on; 0 picks any free one (default: 27017)")
  private Integer port;

  @Option(
      names = "--bind_ip",
      paramLabel = "ADDRESS,...",
      description =
          "addresses and names of this machine to listen on, separated by commas"
              + " (default: 127.0.0.1)")
  private String bindIp;

  @Option(names = "--bind_ip_all", description = "listens on all addresses of this machine")
  private boolean bindIpAll;

  @Mixin private SetOptions setOptions;

  @Option(
      names = "--oplogSize",
      paramLabel = "MB",
      description = "size of the oplog (default: 5 %% of the free disk, 990 MB to 50 GB)")
  private Long oplogSize;

  @Option(
      names = "--oplogMinRetentionHours",
      paramLabel = "H",
      description = "minimum time to keep oplog entries, even beyond its size (default: 0)")
  private Double oplogMinRetentionHours;

  @Option(
      names = "--memoryMB",
      paramLabel = "N",
      description =
          "memory of the whole process, or N%% of the machine's; heap and caches follow from it"
              + " (default: a quarter of the machine, so that it can run three nodes)")
  private String memory;

  @Option(
      names = "--cacheSizeMB",
      paramLabel = "N",
      description =
          "off-heap memory for cached documents and indexes, or for all data of the memory engine"
              + " (default: what the other parts leave of --memoryMB)")
  private Long cacheSize;

  @Option(
      names = "--storageEngine",
      paramLabel = "NAME",
      description =
          "rocksdb, or memory: data is in memory only and survives a restart only while"
              + " the oplog still has its first entry (default: rocksdb)")
  private String storageEngine;

  @Option(
      names = "--setParameter",
      paramLabel = "K=V",
      description = "sets a parameter; can be repeated")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--logpath",
      paramLabel = "FILE",
      description = "appends log lines to a file instead of standard output")
  private Path logpath;

  @Option(
      names = "--logRotate",
      paramLabel = "HOW",
      description =
          "what SIGUSR1 and logRotate do with the log files: rename, or reopen after another"
              + " program has renamed them (default: rename)")
  private String logRotate;

  @Option(
      names = {"-f", "--config"},
      paramLabel = "FILE",
      description = "reads options from a YAML file; the command line takes precedence")
  private Path config;

  @Option(
      names = "--httpPort",
      paramLabel = "N",
      description = "serves the console, /live, /ready and /metrics there; 0 picks any free port")
  private Integer httpPort;

  @Option(
      names = "--metricsPort",
      paramLabel = "N",
      description = "serves GET /metrics for Prometheus there; 0 picks any free port")
  private Integer metricsPort;

  @Mixin private AuditOptions audit;

  StartCommand(ShutdownHook end) {
    this.end = end;
  }

  @Override
  public Integer call() {
    EmptyFlags.refuse(spec.commandLine().getParseResult());
    RotationSignal signal = new RotationSignal();
    signal.install();
    ConfigFile file = ConfigFile.NONE;
    try {
      ConfigFile ofMongod = MongodFlags.read(spec.commandLine(), storageEngine, parameters);
      file = (config == null ? file : ConfigFile.read(config)).under(ofMongod);
      ServerOptions options = setOptions.addMembers(options(file.options()), file.options());
      HttpPorts http = httpPorts(file.options());
      AuditOptions.Wanted audited = audit.wanted(file.options()).orElse(null);
      ServerLog log = ServerLog.open(options.logFile(), rotation(file.options().get("logRotate")));
      if (audited != null) {
        log.openAudit(audited.path(), audited.filter());
      }
      signal.setLog(log);
      warnOf(file, log);
      warnOf(MemoryPlan.ofProcess(), log);
      OwnNames.await(options, log);
      http.check(options);
      NodeProcess process =
          NodeProcess.start(options, spec.commandLine().getParseResult().originalArgs(), log);
      Rehearsal rehearsal = new Rehearsal(process.node(), process.scratch("rehearsal"));
      end.setNode(process, rehearsal);
      rehearsal.start();
      process.watchHeap(options);
      http.open(process, options, log);
      if (log.isToFile()) {
        System.out.println(log.lastLine(NodeProcess.READY));
      }
    } catch (IOException refused) {
      System.err.println("tapdb: " + explain(refused));
      return 1;
    } catch (TapdbException refused) {
      String why = explain(refused);
      String place =
          file.lineOfParameterIn(why)
              .map(line -> " (line " + line + " of " + config + ")")
              .orElse("");
      System.err.println("tapdb: " + why + place);
      return 1;
    }
    awaitEnd();
    return 0;
  }

  private void warnOf(ConfigFile file, ServerLog log) {
    if (!file.withoutEffect().isEmpty()) {
      log.warn(
          NodeLog.Component.CONTROL,
          LOG_WITHOUT_EFFECT,
          "Some settings of mongod have no effect in TapDB",
          new DocWriter()
              .put("config", config == null ? Value.MISSING : Value.of(config.toString()))
              .put("keys", String.join(", ", file.withoutEffect())));
    }
    if (file.withoutEffect().contains("--fork")) {
      // a script would wait for the end of this command, and the log is in a file
      System.err.println("tapdb: --fork has no effect; the node runs in the foreground");
    }
  }

  /** Also on standard error, which is seen even if the log goes to a file. */
  private static void warnOf(MemoryPlan plan, ServerLog log) {
    if (plan.exceedsMachine()) {
      String text =
          "--memoryMB is more than the machine or container has; the system may end the node";
      log.warn(
          NodeLog.Component.CONTROL,
          LOG_TOO_MUCH_MEMORY,
          text,
          new DocWriter()
              .put("memoryMB", plan.totalMegabytes())
              .put("machineMB", plan.machineMegabytes()));
      System.err.println("tapdb: WARNING: " + text + " beyond " + plan.machineMegabytes() + " MiB");
    }
  }

  private HttpPorts httpPorts(Map<String, String> file) {
    return new HttpPorts(
        (int) number("--httpPort", httpPort, file.get("httpPort"), HttpPorts.NONE, 65_535),
        (int)
            number("--metricsPort", metricsPort, file.get("metricsPort"), HttpPorts.NONE, 65_535));
  }

  /** Explains in one line why a node could not start. */
  private static String explain(Exception refused) {
    if (refused instanceof FileSystemException file) {
      // the message of these is often just the path
      return file.getFile()
          + switch (file) {
            case NoSuchFileException missing -> " does not exist";
            case AccessDeniedException denied -> " may not be read or written by this user";
            case FileAlreadyExistsException taken -> " is not a directory";
            default -> ": " + file.getReason();
          };
    }
    return String.valueOf(refused.getMessage()).lines().findFirst().orElse(refused.toString());
  }

  private static void awaitEnd() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private ServerOptions options(Map<String, String> file) {
    Map<String, String> set = new LinkedHashMap<>();
    file.forEach(
        (name, value) -> {
          if (name.startsWith("setParameter.")) {
            set.put(name.substring("setParameter.".length()), value);
          }
        });
    audit.addParameters(set);
    String engine = file.getOrDefault("storageEngine", ServerOptions.ROCKSDB);
    if (!List.of(ServerOptions.ROCKSDB, ServerOptions.MEMORY).contains(engine)) {
      throw new ParameterException(
          spec.commandLine(), "--storageEngine is rocksdb or memory, not " + engine);
    }
    String directory = choose(dbpath == null ? null : dbpath.toString(), file.get("dbpath"), null);
    if (directory == null) {
      throw new ParameterException(
          spec.commandLine(), "--dbpath DIR is missing: it names the data directory");
    }
    String logFile = choose(logpath == null ? null : logpath.toString(), file.get("logpath"), null);
    return new ServerOptions(
        setOptions.name(file),
        Path.of(directory),
        (int) number("--port", port, file.get("port"), ServerOptions.DEFAULT_PORT, 65_535),
        bindAddress(file.get("bind_ip")),
        number("--oplogSize", oplogSize, file.get("oplogSize"), 0, 1L << 30),
        retentionHours(file.get("oplogMinRetentionHours")),
        cacheMegabytes(file, engine),
        engine,
        logFile == null ? null : Path.of(logFile),
        set,
        SecurityFlags.options(spec, file));
  }

  private long cacheMegabytes(Map<String, String> file, String engine) {
    MemoryPlan plan = MemoryPlan.ofProcess();
    Optional<String> objection = plan.objection(choose(memory, file.get("memoryMB"), null));
    if (objection.isPresent()) {
      throw new ParameterException(spec.commandLine(), objection.get());
    }
    long given = number("--cacheSizeMB", cacheSize, file.get("cacheSizeMB"), 0, 1L << 20);
    if (given > 0) {
      return given;
    }
    return engine.equals(ServerOptions.MEMORY) && plan.wanted() == null ? 0 : plan.cacheMegabytes();
  }

  private Rotation rotation(String fromFile) {
    String how = choose(logRotate, fromFile, Rotation.RENAME.toString());
    return Stream.of(Rotation.values())
        .filter(each -> each.toString().equals(how))
        .findFirst()
        .orElseThrow(
            () ->
                new ParameterException(
                    spec.commandLine(), "--logRotate is rename or reopen, not " + how));
  }

  private String bindAddress(String fromFile) {
    if (bindIpAll && bindIp != null) {
      throw new ParameterException(
          spec.commandLine(), "--bind_ip and --bind_ip_all exclude each other");
    }
    return choose(
        bindIpAll ? ListenAddresses.ALL : bindIp, fromFile, ServerOptions.DEFAULT_BIND_ADDRESS);
  }

  private double retentionHours(String fromFile) {
    double hours = 0;
    try {
      hours =
          oplogMinRetentionHours != null
              ? oplogMinRetentionHours
              : fromFile != null ? Double.parseDouble(fromFile) : 0;
    } catch (NumberFormatException text) {
      throw new ParameterException(
          spec.commandLine(), "--oplogMinRetentionHours must be a number, not " + fromFile, text);
    }
    if (!(hours >= 0 && hours <= MAX_RETENTION_HOURS)) {
      throw new ParameterException(
          spec.commandLine(),
          "--oplogMinRetentionHours must be from 0 to " + MAX_RETENTION_HOURS + ", not " + hours);
    }
    return hours;
  }

  private static String choose(String given, String fromFile, String otherwise) {
    return given != null ? given : fromFile != null ? fromFile : otherwise;
  }

  private long number(String name, Number given, String fromFile, long otherwise, long max) {
    long number = otherwise;
    try {
      number =
          given != null ? given.longValue() : fromFile != null ? Long.parseLong(fromFile) : number;
    } catch (NumberFormatException text) {
      throw new ParameterException(
          spec.commandLine(), name + " must be a number, not " + fromFile, text);
    }
    if (number == otherwise) {
      return number;
    }
    if (number < 0 || number > max) {
      throw new ParameterException(
          spec.commandLine(), name + " must be from 0 to " + max + ", not " + number);
    }
    return number;
  }
}
