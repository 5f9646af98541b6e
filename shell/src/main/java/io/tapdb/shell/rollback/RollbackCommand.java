// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.cli.LoginOptions;
import io.tapdb.shell.cli.Passwords;
import io.tapdb.shell.print.JsonText;
import io.tapdb.shell.print.Printable;
import io.tapdb.shell.print.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.codecs.BsonDocumentCodec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tapdb rollback}: the writes that a former primary lost when it rejoined its set. */
@Command(
    name = "rollback",
    description = "Lists, shows and puts back the writes that rollbacks removed from a member.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class RollbackCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "what is to be done: list, show or restore is missing");
  }

  @Command(
      name = "list",
      description = "Lists each rollback and collection with the number of lost changes.",
      mixinStandardHelpOptions = true,
      sortOptions = false)
  int list(@Mixin Selection selection) {
    List<List<String>> rows = new ArrayList<>();
    int code =
        selection.forEach(
            (saved, namespace) -> {
              SavedRollback.Content content = saved.read();
              long count = content.changes() == 0 ? saved.countRemoved() : content.changes();
              String left = saved.left().orElse(content.changes()).toString();
              String holds =
                  content.unknown()
                      ? "documents only"
                      : content.changes() == 0 ? "nothing to put back" : "changes";
              return rows.add(List.of(saved.id(), namespace, Long.toString(count), left, holds));
            });
    if (!rows.isEmpty()) {
      TextTable table = new TextTable(List.of("Id", "Collection", "Documents", "Lost", "Saved"));
      rows.forEach(table::add);
      System.out.println(table);
    }
    return code;
  }

  @Command(
      name = "show",
      description = "Prints each lost change as a line of Extended JSON.",
      mixinStandardHelpOptions = true,
      sortOptions = false)
  int show(@Mixin Selection selection) {
    return selection.forEach(
        (saved, namespace) -> {
          try (ChangeReader changes = saved.open()) {
            for (LostChange change = changes.next(); change != null; change = changes.next()) {
              System.out.println(JsonText.relaxed(line(saved, namespace, change)));
            }
          }
          return true;
        });
  }

  private static BsonDocument line(SavedRollback saved, String namespace, LostChange change) {
    BsonDocument line =
        new BsonDocument("id", new BsonString(saved.id()))
            .append("ns", new BsonString(namespace))
            .append("op", new BsonString(change.op()));
    if (change.before() != null) {
      line.append("before", change.before());
    }
    return change.after() == null ? line : line.append("after", change.after());
  }

  @Command(
      name = "restore",
      description = "Puts lost changes back wherever the document has not changed since.",
      mixinStandardHelpOptions = true,
      sortOptions = false)
  int restore(
      @Parameters(
              arity = "0..1",
              paramLabel = "URI",
              defaultValue = Connection.DEFAULT_URI,
              description = "the set to write to (default: " + Connection.DEFAULT_URI + ")")
          String uri,
      @Mixin Selection selection,
      @Option(names = "--force", description = "also overwrites documents that have changed since")
          boolean force,
      @Option(
              names = "--missing",
              description = "also inserts documents that may have been deleted on purpose")
          boolean missing,
      @Option(names = "--dry-run", description = "only says what would be put back") boolean dryRun,
      @Mixin LoginOptions login) {
    Restorer.Mode mode = new Restorer.Mode(force, missing, dryRun);
    try (TapClient client = Connection.open(login.applyTo(uri, Passwords::ask), "tapdb-rollback")) {
      try {
        return selection.forEach((saved, namespace) -> putBack(client, saved, namespace, mode));
      } catch (TapException | IllegalArgumentException refused) {
        return Connection.failed(refused.getMessage());
      }
    } catch (TapException | IllegalArgumentException unreachable) {
      System.err.println("tapdb: cannot connect: " + unreachable.getMessage());
      return Connection.CANNOT_CONNECT;
    }
  }

  private static boolean putBack(
      TapClient client, SavedRollback saved, String namespace, Restorer.Mode mode)
      throws IOException {
    if (saved.left().orElse(1L) == 0) {
      System.out.println(saved.id() + " " + Printable.line(namespace) + ": was put back earlier");
      return true;
    }
    // a damaged file changes nothing
    SavedRollback.Content content = saved.read();
    if (content.changes() == 0) {
      return true;
    }
    Restorer.Outcome outcome;
    try (ChangeReader changes = saved.open()) {
      Optional<String> present = presentName(client, namespace, changes.header().get("uuid"));
      String target = present.orElse(namespace);
      BsonTimestamp since =
          present.isPresent() && changes.header().get("since") instanceof BsonTimestamp at
              ? at
              : null;
      Consumer<String> complain = line -> System.err.println(target + ": " + line);
      if (!saved.hasChanges()) {
        complain.accept(
            "the file "
                + saved.id()
                + " does not tell lost writes from documents that were deleted since");
      }
      Restorer.Mode chosen =
          new Restorer.Mode(mode.force(), mode.fillsGaps() || !saved.hasChanges(), mode.dryRun());
      try (LaterWrites later =
          new LaterWrites(Restorer.collection(client, target), since, content.withoutBefore())) {
        outcome =
            new Restorer(client, target, keyFields(client, target), later, chosen, complain)
                .run(changes);
      }
      System.out.printf(
          Locale.ROOT,
          "%s %s: %d %s, %d already there, %d left%n",
          saved.id(),
          Printable.line(target),
          outcome.restored(),
          mode.dryRun() ? "would be put back" : "put back",
          outcome.there(),
          outcome.left());
    }
    if (!mode.dryRun()) {
      saved.noteLeft(outcome.left());
    }
    return outcome.left() == 0;
  }

  /** Follows a collection that was renamed within its database, or whose rename was rolled back. */
  private static Optional<String> presentName(TapClient client, String namespace, BsonValue uuid) {
    String database = namespace.substring(0, namespace.indexOf('.'));
    if (uuid == null) {
      return Optional.empty();
    }
    return listed(client, database, new BsonDocument("info.uuid", uuid))
        .map(each -> each.getString("name").getValue())
        // the UUID of a time series collection is listed with its buckets
        .map(name -> database + "." + name.replaceFirst("^system\\.buckets\\.", ""));
  }

  private static KeyFields keyFields(TapClient client, String namespace) {
    String[] names = namespace.split("\\.", 2);
    return listed(client, names[0], new BsonDocument("name", new BsonString(names[1])))
        .map(KeyFields::of)
        .orElse(KeyFields.NONE);
  }

  private static Optional<BsonDocument> listed(
      TapClient client, String database, BsonDocument filter) {
    BsonDocument command =
        new BsonDocument("listCollections", new BsonInt32(1)).append("filter", filter);
    BsonArray found =
        client
            .database(database)
            .runCommand(command, new BsonDocumentCodec())
            .getDocument("cursor")
            .getArray("firstBatch");
    return found.stream().findFirst().map(BsonValue::asDocument);
  }
}
