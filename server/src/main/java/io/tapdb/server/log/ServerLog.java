// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.core.Event;
import io.tapdb.replica.port.AuditTrail;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.ProcessFacts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * The log of the process: JSON lines on standard output or in a file, for events of the node and of
 * libraries alike.
 */
public final class ServerLog implements NodeLog {
  private static final int LOG_ROTATED = 7310075;
  private static final int LOG_NOT_ROTATED = 7310076;
  private static final int RECENT = 1024;
  private static final DateTimeFormatter ROTATED =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss", Locale.ROOT);

  private final Logger logger;
  private final RecentLines recent = new RecentLines(RECENT);
  private final RecentLines warnings = new RecentLines(RECENT);
  private final FileAppender<ILoggingEvent> file;
  private final Rotation rotation;
  private volatile boolean starting = true;
  private volatile AuditFile audit;

  private ServerLog(LoggerContext context, Path path, Rotation rotation) {
    this.rotation = rotation;
    this.file = path == null ? null : new FileAppender<>();
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.detachAndStopAllAppenders();
    root.setLevel(Level.WARN);
    // logs a warning with a stack trace for every client that disconnects during a call
    context.getLogger("io.grpc").setLevel(Level.ERROR);
    root.addAppender(output(context, path));
    this.logger = context.getLogger("tapdb");
    logger.setLevel(Level.DEBUG);
  }

  /**
   * Configures logging for the process.
   *
   * @param file file to append to, or null for standard output
   * @throws IOException if the file cannot be written
   */
  public static ServerLog open(Path file) throws IOException {
    return open(file, Rotation.RENAME);
  }

  /** The same with a choice of how its files are rotated. */
  public static ServerLog open(Path file, Rotation rotation) throws IOException {
    if (file != null) {
      checkWritable(file);
    }
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    // gRPC then does not even make the records that are below the level
    LevelChangePropagator levels = new LevelChangePropagator();
    levels.setContext(context);
    context.addListener(levels);
    return new ServerLog(context, file, rotation);
  }

  /** The log of one node among others in a JVM, whose logging stays as it is. */
  public static ServerLog apart(Path file) throws IOException {
    checkWritable(file);
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    context.start();
    return new ServerLog(context, file, Rotation.RENAME);
  }

  /** Drops what libraries log, in a tool that reports failures itself. */
  public static void silence() {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    // the launcher gives some tools a provider that logs nothing anyway
    if (LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
      root.setLevel(Level.OFF);
    }
  }

  /**
   * The logging library would only warn about a file it cannot open, and leave the node without a
   * log.
   */
  private static void checkWritable(Path file) throws IOException {
    try {
      Rotation.create(file);
      FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    } catch (FileSystemException refused) {
      String reason = refused.getReason();
      throw new IOException(
          "the log file "
              + file
              + " cannot be written: "
              + (reason == null ? "no such directory, or not permitted" : reason),
          refused);
    }
  }

  private Encoder<ILoggingEvent> encoder(LoggerContext context) {
    JsonLines lines = new JsonLines(this::keep);
    lines.setContext(context);
    lines.start();
    return lines;
  }

  private OutputStreamAppender<ILoggingEvent> output(LoggerContext context, Path path) {
    OutputStreamAppender<ILoggingEvent> output = file;
    if (file == null) {
      output = new ConsoleAppender<>();
    } else {
      file.setFile(path.toString());
    }
    output.setContext(context);
    output.setEncoder(encoder(context));
    output.start();
    return output;
  }

  private void keep(ILoggingEvent event, String line) {
    recent.add(line);
    if (starting && event.getLevel().isGreaterOrEqual(Level.WARN)) {
      warnings.add(line);
    }
  }

  @Override
  public void write(Event event) {
    switch (event.severity()) {
      case FATAL, ERROR -> logger.error(event.message(), event);
      case WARNING -> logger.warn(event.message(), event);
      case INFO -> logger.info(event.message(), event);
      case DEBUG, DETAIL -> logger.debug(event.message(), event);
    }
  }

  /**
   * Keeps an audit log as well; called before the node is opened.
   *
   * @param path its file, or null for standard output
   * @throws IOException if the file cannot be written
   */
  public void openAudit(Path path, Doc filter) throws IOException {
    audit = AuditFile.open(path, filter, rotation);
  }

  /** The audit log, if there is one. */
  public Optional<AuditTrail> auditTrail() {
    return Optional.ofNullable(audit);
  }

  /** Ends the startup phase: later warnings are not startup warnings. */
  public void started() {
    starting = false;
  }

  /** Whether lines go to a file, so that standard output is free. */
  public boolean isToFile() {
    return file != null;
  }

  /** How its files are rotated. */
  public Rotation rotation() {
    return rotation;
  }

  /**
   * Rotates the file of the log.
   *
   * @throws IOException if the directory cannot be written; lines then go to the old file
   */
  public synchronized void rotate() throws IOException {
    if (file != null) {
      rotation.rotate(Path.of(file.getFile()), ROTATED, () -> file.openFile(file.getFile()));
      info(
          Component.CONTROL,
          LOG_ROTATED,
          "Log rotated",
          new DocWriter().put("logRotate", rotation.toString()));
    }
  }

  /** Rotates the log and the audit log, for a caller that cannot be notified of a failure. */
  public void rotateAll() {
    attempt(this::rotate);
    if (audit != null) {
      attempt(audit::rotate);
    }
  }

  private void attempt(Rotation.Step rotating) {
    try {
      rotating.run();
    } catch (IOException refused) {
      warn(
          Component.CONTROL,
          LOG_NOT_ROTATED,
          "A log was not rotated; its lines go on to the old file",
          new DocWriter().put("error", refused.toString()));
    }
  }

  /** The newest line with a message, or else the newest of all. */
  public String lastLine(String message) {
    List<String> lines = recent.kept().newest();
    return lines.reversed().stream()
        .filter(line -> line.contains(message))
        .findFirst()
        .orElse(lines.getLast());
  }

  /** The most recent lines, or only the startup warnings. */
  public ProcessFacts.LogLines lines(boolean startupWarningsOnly) {
    return startupWarningsOnly ? warnings.kept() : recent.kept();
  }

  /** Flushes and closes the log. */
  public void close() {
    if (audit != null) {
      audit.sync();
    }
    logger.getLoggerContext().stop();
  }
}
