// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.MalformedJson;
import io.tapdb.replica.auth.audit.Audit;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code tapdb start} for the audit log, and for what the log leaves out. */
public final class AuditOptions {
  private static final int MAX_FILTER_BYTES = 1 << 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--auditDestination",
      paramLabel = "KIND",
      description = "keeps an audit log: file or console (default: none)")
  private String destination;

  @Option(names = "--auditPath", paramLabel = "FILE", description = "the file of the audit log")
  private String path;

  @Option(names = "--auditFormat", paramLabel = "JSON", description = "JSON, the only format")
  private String format;

  @Option(
      names = "--auditFilter",
      paramLabel = "QUERY",
      description = "audits only the events that match, such as {atype: \"authenticate\"}")
  private String filter;

  @Option(
      names = "--redactClientLogData",
      description = "hides the values in clients' commands and documents in the log")
  private boolean redact;

  /**
   * The audit log that is asked for.
   *
   * @param path its file, or null for standard output
   * @param filter the query that events have to match
   */
  public record Wanted(Path path, Doc filter) {}

  /** Adds the parameters that these options stand for. */
  public void addParameters(Map<String, String> into) {
    if (redact) {
      into.put("redactClientLogData", "true");
    }
  }

  /**
   * The audit log by the command line and, where that is silent, the configuration file.
   *
   * @throws ParameterException for options that are invalid or do not go together
   */
  public Optional<Wanted> wanted(Map<String, String> file) {
    String kind = destination != null ? destination : file.get("auditDestination");
    String where = path != null ? path : file.get("auditPath");
    String form = format != null ? format : file.get("auditFormat");
    String query = filter != null ? filter : file.get("auditFilter");
    if (kind == null) {
      check(
          where == null && form == null && query == null,
          "there is no audit log without --auditDestination file or console");
      return Optional.empty();
    }
    boolean toFile = kind.equals("file");
    check(toFile || kind.equals("console"), "--auditDestination is file or console, not " + kind);
    check(form == null || form.equals("JSON"), "--auditFormat can only be JSON, not " + form);
    check(!toFile || where != null, "--auditDestination file needs --auditPath FILE");
    check(toFile || where == null, "--auditPath goes with --auditDestination file only");
    return Optional.of(new Wanted(toFile ? Path.of(where) : null, parse(query)));
  }

  private Doc parse(String query) {
    try {
      Doc parsed = query == null ? Doc.EMPTY : Json.parse(query, MAX_FILTER_BYTES);
      var unused = Audit.parseFilter(parsed, new Random(0));
      return parsed;
    } catch (MalformedJson | TapdbException invalid) {
      throw new ParameterException(
          spec.commandLine(), "--auditFilter is not a query: " + invalid.getMessage(), invalid);
    }
  }

  private void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }
}
