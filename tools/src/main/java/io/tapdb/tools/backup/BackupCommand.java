// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.KeepRule;
import io.tapdb.backupstore.cipher.EncryptionKey;
import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.util.Optional;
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
  private static final int INTERVAL = 10;
  private static final int MAX_INTERVAL = 3600;

  @Spec private CommandSpec spec;

  @Option(
      names = "--dir",
      required = true,
      paramLabel = "DIR",
      converter = Place.Name.class,
      description = "the backup directory, which is created if missing, or s3://BUCKET/PREFIX")
  private Place dir;

  @Option(
      names = "--encryption-key-file",
      paramLabel = "FILE",
      converter = Place.KeyFile.class,
      description = "encrypts with this key: 32 random bytes in Base64")
  private EncryptionKey key;

  @Option(
      names = "--new-encryption-key-file",
      paramLabel = "FILE",
      converter = Place.KeyFile.class,
      description = "takes no backup, but changes the directory's key to this one")
  private EncryptionKey newKey;

  @Option(
      names = "--follow",
      description =
          "keeps fetching the oplog until it is stopped, so that any moment can be restored")
  private boolean follow;

  @Option(
      names = "--follow-interval",
      paramLabel = "SECONDS",
      description = "how often --follow stores an object, in S3 or with a key (default: 10)")
  private Integer interval;

  @Mixin private KeepOptions keeping;

  @Option(names = "--no-progress", description = "prints a line every second instead of a bar")
  private boolean noProgress;

  @Mixin private PartOptions parts;

  @Option(names = "--full-speed", description = "does not pause for a source that takes writes")
  private boolean fullSpeed;

  @Option(
      names = "--no-search-files",
      description = "leaves the files of search indexes out; a restored node builds them")
  private boolean noSearchFiles;

  @Mixin private BucketOptions.Writing bucket;

  @Mixin private Remote remote;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  @Override
  public Integer call() throws IOException {
    KeepRule keep = keeping.rule();
    Optional<String> action = keeping.action();
    refuseIf(fullSpeed && follow, "--full-speed does not go with --follow");
    refuseIf(interval != null && !follow, "--follow-interval needs --follow");
    refuseIf(
        interval != null && (interval < 1 || interval > MAX_INTERVAL),
        "--follow-interval must be from 1 to " + MAX_INTERVAL + " seconds, not " + interval);
    Terminal terminal = Terminal.of(spec.commandLine(), noProgress);
    Place place = bucket.applyTo(dir.with(key));
    if (action.isPresent()) {
      refuseIf(
          remote.isGiven() || follow || fullSpeed || newKey != null || parts.areGiven(),
          action.get() + " takes no backup, so give neither a URI nor the options of one");
      keeping.act(place, terminal);
      return 0;
    }
    if (newKey != null) {
      changeKey(place, terminal);
      return 0;
    }
    TakeBackup taking =
        new TakeBackup(place, terminal)
            .keeping(keep)
            .atFullSpeed(fullSpeed)
            .withSearchFiles(!noSearchFiles);
    if (parts.areGiven()) {
      refuseIf(follow, "only a whole backup can --follow");
      refuseIf(
          parts.areDefinitions() && (parts.filter() || !keep.keepsAll()),
          "--definitions takes no choice but --ns");
      new PartialBackup(parts, place, terminal).run(remote, taking);
      return 0;
    }
    try (Remote.Connection source = remote.connect()) {
      if (follow) {
        taking.follow(source.peers(), source.address(), interval == null ? INTERVAL : interval);
      } else {
        taking.once(source.peers(), source.address(), Doc.EMPTY);
      }
    }
    return 0;
  }

  private void changeKey(Place place, Terminal terminal) throws IOException {
    refuseIf(key == null, "--new-encryption-key-file needs the old key in --encryption-key-file");
    refuseIf(
        remote.isGiven() || follow || fullSpeed || !keeping.rule().keepsAll() || parts.areGiven(),
        "--new-encryption-key-file takes no backup, so give only --dir and the two keys");
    place.changeKey(newKey, terminal);
  }

  private void refuseIf(boolean wrong, String message) {
    if (wrong) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
