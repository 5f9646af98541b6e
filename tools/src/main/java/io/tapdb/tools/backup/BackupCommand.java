// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code tapdb backup}: copies a running set or node into a directory. */
@CommandLine.Command(
    name = "backup",
    description =
        "Copies a running set into a directory, as of one moment. Later backups into the same directory"
            + " fetch only what is new.",
    sortOptions = false)
public final class BackupCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--dir",
      required = true,
      paramLabel = "DIR",
      description = "the backup directory; created if missing")
  private Path dir;

  @Option(
      names = "--follow",
      description =
          "keeps fetching the oplog until it is stopped, so that any moment can be restored")
  private boolean follow;

  @Option(
      names = "--keep",
      paramLabel = "N",
      description = "keeps the newest N backups, and the oplog since the oldest (default: all)")
  private Integer keep;

  @Option(names = "--no-progress", description = "prints a line every second instead of a bar")
  private boolean noProgress;

  @Mixin private PartOptions parts;

  @Option(names = "--full-speed", description = "does not pause for a source that takes writes")
  private boolean fullSpeed;

  @Mixin private Remote remote;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  @Override
  public Integer call() throws IOException {
    if (keep != null && keep < 1) {
      throw new ParameterException(spec.commandLine(), "--keep must be at least 1, not " + keep);
    }
    if (fullSpeed && follow) {
      throw new ParameterException(spec.commandLine(), "--full-speed does not go with --follow");
    }
    Terminal terminal = Terminal.of(spec.commandLine(), noProgress);
    TakeBackup taking =
        new TakeBackup(dir, terminal).keeping(keep == null ? 0 : keep).atFullSpeed(fullSpeed);
    if (parts.areGiven()) {
      if (follow || (parts.areDefinitions() && (parts.filter() || keep != null))) {
        throw new ParameterException(
            spec.commandLine(),
            follow ? "only a whole backup can --follow" : "--definitions takes no choice but --ns");
      }
      new PartialBackup(parts, dir, terminal).run(remote, taking);
      return 0;
    }
    try (Remote.Connection source = remote.connect()) {
      if (follow) {
        taking.follow(source.peers(), source.address());
      } else {
        taking.once(source.peers(), source.address(), Doc.EMPTY);
      }
    }
    return 0;
  }
}
