// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapUri;
import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.cli.LoginOptions;
import io.tapdb.shell.cli.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.codecs.BsonDocumentCodec;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tapdb report}: prints the collections of a set and the links between them. */
@Command(
    name = "report",
    description = "Prints the collections of a set with their mirrors and sources.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ReportCommand implements Callable<Integer> {
  private static final int COMMAND_NOT_FOUND = 59;

  @Parameters(
      arity = "0..2",
      paramLabel = "URI|DB.COLLECTION",
      description =
          "server to connect to (default: "
              + Connection.DEFAULT_URI
              + "), and a collection to describe (default: list all)")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--dot",
      paramLabel = "FILE",
      description = "also writes the links as a graph for Graphviz")
  private Path dot;

  @Option(names = "--json", description = "prints JSON instead of tables")
  private boolean json;

  @Option(
      names = "--support",
      paramLabel = "FILE",
      description = "instead writes what a bug report needs, without documents or secrets")
  private Path support;

  @Mixin private LoginOptions login = new LoginOptions();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    String uri = word(true, Connection.DEFAULT_URI);
    String collection = word(false, null);
    if (support != null && (collection != null || dot != null)) {
      throw new ParameterException(
          spec.commandLine(), "--support takes a URI, but no collection and no --dot");
    }
    try {
      return support == null
          ? report(login.applyTo(uri), collection)
          : new SupportReport(login.applyTo(uri)).writeTo(support);
    } catch (IllegalArgumentException | TapException failed) {
      System.err.println("tapdb: cannot connect: " + Secrets.masked(failed.getMessage()));
      return Connection.CANNOT_CONNECT;
    }
  }

  /** The argument that is a URI, or the one that is not. */
  private String word(boolean isUri, String otherwise) {
    List<String> found = words.stream().filter(word -> word.contains("://") == isUri).toList();
    if (found.size() > 1) {
      throw new ParameterException(
          spec.commandLine(), "give one URI, which begins with tapdb://, and one collection");
    }
    return found.isEmpty() ? otherwise : found.getFirst();
  }

  private int report(TapUri uri, String collection) {
    try (TapClient client = Connection.open(uri, "tapdb-report")) {
      return report(client, collection);
    }
  }

  private int report(TapClient client, String collection) {
    BsonDocument command =
        new BsonDocument(
                "replicationReport",
                collection == null ? new BsonInt32(1) : new BsonString(collection))
            .append("dot", BsonBoolean.valueOf(dot != null))
            .append(
                "$readPreference", new BsonDocument("mode", new BsonString("primaryPreferred")));
    try {
      BsonDocument report = allPages(client, command);
      System.out.println(text(report, collection != null));
      if (dot != null) {
        Files.writeString(dot, report.getString("dot").getValue());
      }
      return 0;
    } catch (TapCommandException refused) {
      System.err.println(
          "tapdb: no report: "
              + (refused.code() == COMMAND_NOT_FOUND
                  ? "the server is of an older version, which has no links"
                  : refused.errmsg()));
    } catch (IOException failed) {
      System.err.println("tapdb: cannot write " + dot + ": " + failed);
    }
    return Connection.FAILED;
  }

  /** The first reply, with the collections and readers of those that follow it. */
  private static BsonDocument allPages(TapClient client, BsonDocument command) {
    BsonDocument report = client.database("admin").runCommand(command, new BsonDocumentCodec());
    BsonDocument page = report;
    while (page.containsKey("next")) {
      command.append("after", page.get("next"));
      page = client.database("admin").runCommand(command, new BsonDocumentCodec());
      for (String list : List.of("collections", "readers")) {
        report.getArray(list).addAll(page.getArray(list));
      }
    }
    return report;
  }

  private String text(BsonDocument report, boolean isOfOne) {
    if (!json) {
      return isOfOne ? CollectionInfo.of(report) : ReportText.of(report);
    }
    BsonDocument shown = new BsonDocument();
    List.of("collections", "links", "readers", "unreachable", "absent")
        .forEach(field -> shown.put(field, report.get(field, new BsonArray())));
    return shown.toJson(
        JsonWriterSettings.builder().outputMode(JsonMode.RELAXED).indent(true).build());
  }
}
