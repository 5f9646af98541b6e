// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.server.http.HttpLogins;
import io.tapdb.server.http.LocalCommands;
import io.tapdb.server.http.Request;
import io.tapdb.server.http.Response;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The data of the page. Each path runs one fixed command as the sender, so it needs exactly the
 * privileges of that command. A failed command has the status 200 too: a browser would log any
 * other as an error of the page, or open its own dialog.
 */
public final class ConsoleApi {
  /** What the paths begin with. */
  public static final String PREFIX = "/api/";

  /** A number that a request can set in a command which has that field. */
  private static final String AFTER = "after";

  /** The texts that it can set likewise. It can set nothing else. */
  private static final List<String> TEXTS = List.of("contains", "window", "sort");

  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final String WHOLE =
      "batchSize: 100000, singleBatch: true, $readPreference: {mode: 'nearest'}";
  private static final Map<String, Source> SOURCES =
      Map.ofEntries(
          admin("login", "{connectionStatus: 1}", Excerpts::bounded),
          admin("status", "{replSetGetStatus: 1}", Excerpts::bounded),
          admin("config", "{replSetGetConfig: 1}", Excerpts::bounded),
          admin("health", "{replSetHealth: 1}", Excerpts::bounded),
          admin("samples", "{getHistory: 'samples', after: 0}", Excerpts::bounded),
          admin("day", "{getHistory: 'day', after: 0}", Excerpts::bounded),
          admin("errors", "{serverStatus: 1, none: true, errors: 1}", Excerpts::bounded),
          admin("node", "{serverStatus: 1, none: true, disk: 1, deployment: 1}", Excerpts::bounded),
          admin("tls", "{getCmdLineOpts: 1}", Excerpts::tls),
          admin("bottleneck", "{serverStatus: 1, none: true, slowRequests: 1}", Excerpts::bounded),
          admin("processes", "{replSetProcesses: 1}", Excerpts::bounded),
          admin("sizes", "{collectionSizes: 1, contains: '', limit: 200}", Excerpts::bounded),
          admin(
              "search",
              "{serverStatus: 1, none: true, search: 1, searchIndexes: 1}",
              Excerpts::bounded),
          admin(
              "queries",
              "{indexAdvice: 1, limit: 50, window: 'all', sort: 'work'}",
              Excerpts::bounded),
          admin("events", "{getHistory: 'events', after: 0}", Excerpts::bounded),
          admin("links", "{replicationReport: 1, linkedOnly: true}", Excerpts::linked),
          admin("cluster", "{clusterReplicationStatus: 1, tasks: 5}", Excerpts::bounded),
          admin("backups", "{serverStatus: 1, none: true, backups: 1}", Excerpts::bounded),
          admin(
              "undo",
              "{listUndo: 1, limit: 50, $readPreference: {mode: 'nearest'}}",
              Excerpts::bounded),
          admin("now", "{currentOp: 1, $idleCursors: true}", Excerpts::current),
          admin("slow", "{getLog: 'global'}", Excerpts::slow),
          config("jobs", "{find: 'jobs', " + WHOLE + "}"),
          config("jobRuns", "{find: 'jobRuns', projection: {runs: {$slice: 5}}, " + WHOLE + "}"));

  private final HttpLogins logins;

  private record Source(String database, Doc command, UnaryOperator<Doc> excerpt) {}

  public ConsoleApi(HttpLogins logins) {
    this.logins = logins;
  }

  private static Map.Entry<String, Source> admin(
      String name, String command, UnaryOperator<Doc> excerpt) {
    return Map.entry(PREFIX + name, new Source("admin", Json.parse(command), excerpt));
  }

  private static Map.Entry<String, Source> config(String name, String find) {
    return Map.entry(PREFIX + name, new Source("config", Json.parse(find), Excerpts::found));
  }

  /** The reply of the command at the path of a request. */
  public Response answer(Request request) {
    Source source = SOURCES.get(request.path());
    if (source == null) {
      return Response.notFound();
    }
    Doc command = source.command();
    if (command.has(AFTER) && request.parameters().containsKey(AFTER)) {
      String after = request.parameters().get(AFTER).getFirst();
      if (!NUMBER.matcher(after).matches()) {
        return Response.text(
            HttpResponseStatus.BAD_REQUEST, "'after' must be a whole number from 0");
      }
      command =
          new DocWriter().copyAllBut(command, AFTER).put(AFTER, Long.parseLong(after)).build();
    }
    for (String field : TEXTS) {
      if (command.has(field) && request.parameters().containsKey(field)) {
        String text = request.parameters().get(field).getFirst();
        command = new DocWriter().copyAllBut(command, field).put(field, text).build();
      }
    }
    Doc reply = logins.runAsSender(request, source.database(), command);
    Doc shown = LocalCommands.isOk(reply) ? source.excerpt().apply(reply) : reply;
    if (LocalCommands.isOk(reply) && command.has("connectionStatus")) {
      Value ticket = logins.ticket(request).map(Value::of).orElse(Value.MISSING);
      shown = new DocWriter().copyAll(shown).put("ticket", ticket).build();
    }
    return new Response(
        HttpResponseStatus.OK, "application/json", PlainJson.of(shown).getBytes(UTF_8));
  }
}
