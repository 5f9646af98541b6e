// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.Namespace;
import io.tapdb.document.Printable;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.process.Version;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tapdb inspect}: shows what is in the data directory of a stopped node. */
@Command(
    name = "inspect",
    description = {
      "Shows what the data directory of a stopped node holds and where it is damaged.",
      "Nothing in the directory is changed.%n"
    },
    mixinStandardHelpOptions = true,
    version = "tapdb " + Version.TEXT,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:nothing is damaged, as far as was read",
      "1:the directory cannot be read, or has no such entry; standard error says why",
      "2:invalid option",
      "3:something is damaged",
      "4:not a data directory of TapDB"
    })
public final class InspectCommand implements Callable<Integer> {
  static final int WHOLE = 0;
  static final int REFUSED = 1;
  static final int DAMAGED = 3;
  static final int FOREIGN = 4;

  private static final Position END = new Position(-1L, -1L);

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = "the directory that the node was given as --dbpath")
  private Path directory;

  @Option(names = "--json", description = "prints the overview as one JSON document")
  private boolean json;

  @Option(
      names = "--verify",
      description =
          "reads all of the oplog and of the stable store; without it only 512 MB of each are read,"
              + " and the files that the node has found damaged")
  private boolean verify;

  @Option(names = "--config", description = "prints the configuration of the replica set as JSON")
  private boolean config;

  @Option(
      names = "--entry",
      paramLabel = "OPTIME",
      description =
          "prints one oplog entry as JSON; OPTIME is 1734789000:3, 'Timestamp(1734789000, 3)' or"
              + " JSON; 1734789000 or 2024-12-21T13:50:00Z selects the first entry of that second")
  private String entry;

  @Option(
      names = "--entries",
      paramLabel = "OPTIME",
      arity = "1..2",
      description =
          "prints the oplog entries from the first OPTIME to the second one or to the end, one"
              + " per line; 0 is the beginning")
  private List<String> entries;

  @Option(names = "--limit", paramLabel = "N", description = "prints at most N entries")
  private Long limit;

  @Option(
      names = "--ns",
      paramLabel = "DB.COLL",
      description = "prints only entries of that collection or database")
  private String namespace;

  @Option(
      names = "--documents",
      paramLabel = "DB.COLL",
      description =
          "prints all documents that the stable store has of a collection, as JSON for tapdb import;"
              + " later writes are only in the oplog")
  private String documents;

  @Override
  public Integer call() {
    check();
    PrintWriter out = spec.commandLine().getOut();
    try (DirectoryReader reader = DirectoryReader.open(directory, verify)) {
      return run(reader, out);
    } catch (NotReadableException refused) {
      return refuse(refused.exitCode(), refused.getMessage());
    } catch (AccessDeniedException denied) {
      return refuse(REFUSED, denied.getFile() + " may not be read by this user");
    } catch (IOException failed) {
      return refuse(REFUSED, directory + " cannot be read: " + failed.getMessage());
    }
  }

  private void check() {
    if (Stream.of(config ? "" : null, entry, entries, documents).filter(Objects::nonNull).count()
        > 1) {
      throw refused("--config, --entry, --entries and --documents exclude one another");
    }
    if (entries == null && (limit != null || namespace != null)) {
      throw refused("--limit and --ns belong to --entries");
    }
    if (limit != null && limit < 0) {
      throw refused("--limit must not be negative");
    }
  }

  private ParameterException refused(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  private int refuse(int exitCode, String message) {
    spec.commandLine().getErr().println("tapdb: " + Printable.line(message));
    return exitCode;
  }

  private int run(DirectoryReader reader, PrintWriter out)
      throws IOException, NotReadableException {
    if (config) {
      Doc stored = reader.config();
      if (stored == null) {
        return refuse(REFUSED, directory + " belongs to no replica set");
      }
      out.println(Json.write(stored));
      return WHOLE;
    }
    if (entry != null) {
      String missing = new EntryPrinter(reader.oplog(), out).one(position(entry));
      return missing == null ? WHOLE : refuse(REFUSED, missing);
    }
    if (documents != null) {
      return documents(reader, out);
    }
    if (entries != null) {
      return range(reader, out);
    }
    DirectoryFacts facts = reader.facts();
    out.println(json ? Json.write(JsonReport.of(facts)) : TextReport.of(facts));
    return facts.isDamaged() ? DAMAGED : WHOLE;
  }

  private int documents(DirectoryReader reader, PrintWriter out) throws IOException {
    try {
      return reader.documents(Namespace.parse(documents), new DocumentPrinter(out))
          ? WHOLE
          : refuse(REFUSED, "the stable store has no collection " + documents);
    } catch (TapdbException invalid) {
      throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
    } catch (IllegalStateException damaged) {
      return refuse(DAMAGED, "not all documents could be read: " + damaged.getMessage());
    }
  }

  private int range(DirectoryReader reader, PrintWriter out) throws IOException {
    Position from = position(entries.getFirst());
    Position to = entries.size() > 1 ? position(entries.getLast()) : END;
    long max = limit == null ? Long.MAX_VALUE : limit;
    int damaged = new EntryPrinter(reader.oplog(), out).range(from, to, max, namespace);
    return damaged == 0
        ? WHOLE
        : refuse(
            DAMAGED, "damaged places skipped: " + damaged + "; tapdb inspect --verify names them");
  }

  private Position position(String text) {
    try {
      return Position.parse(text);
    } catch (IllegalArgumentException unknown) {
      throw new ParameterException(spec.commandLine(), unknown.getMessage(), unknown);
    }
  }
}
