// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.backup;

import io.tapdb.backup.client.BackupCheck;
import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.BackupDisk;
import io.tapdb.backup.client.BackupPorts;
import io.tapdb.backup.client.BackupRun;
import io.tapdb.backup.client.KeepRule;
import io.tapdb.backup.client.OplogArchiver;
import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.client.SourceAddress;
import io.tapdb.backup.client.SourceAddress.Preference;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backup.source.TakenBy;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.StoredData;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.backup.HeapBackupDisk;
import io.tapdb.sim.backup.ToolLauncher;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.set.SimSet;
import io.tapdb.sim.set.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The commands {@code tapdb backup} and {@code tapdb restore}, on a host with one directory. */
public final class BackupCli {
  private static final long SELECTION_TIMEOUT_MILLIS = 30_000;

  /** A random host may be an arbiter or no member, and is not worth a long wait. */
  private static final long DIRECT_TIMEOUT_MILLIS = 3000;

  private static final long FOLLOW_INTERVAL_MILLIS = 10_000;
  private static final long EXIT_MILLIS = 3000;
  private static final int SEGMENT_BYTES = 16 << 10;
  private static final int TIMESTAMP_DIGITS = 16;

  private final Deployment deployment;
  private final RandomGenerator random;
  private final List<HostPort> seeds;
  private final HeapBackupDisk disk;
  private final BackupDirectory directory;
  private final ToolLauncher commands;
  private final ToolLauncher followers;

  /** The oplog size from which a follower takes a backup, scaled down like the data. */
  private final long minLogBytes;

  /** The member that a URI selects. */
  enum Source {
    PRIMARY,
    SECONDARY_PREFERRED,
    /** A direct connection to a random host, with a lasting fault if any has one. */
    DIRECT
  }

  /** What {@code tapdb backup} prints. */
  interface Output {
    void completed(Backup backup);

    /** The process has exited; {@code isLocked} if that is because of another backup. */
    void failed(String message, boolean isLocked);

    /** A follower has stored the oplog up to that entry and date. */
    default void stored(long timestamp, long millis) {}

    /** A follower warns that the time until the next backup cannot be restored. */
    default void lostOplog() {}
  }

  /** A line of {@code --check}: any moment from the backup's up to {@code endMillis} restores. */
  record Span(Backup backup, long endMillis) {
    boolean covers(long millis) {
      return backup.millis() <= millis && millis <= endMillis;
    }
  }

  /** A restored collection, and the timestamp of the last entry that the tool has applied. */
  record Restored(long timestamp, List<Doc> documents) {}

  /** The exit code 1 of {@code tapdb restore}. */
  static final class RestoreFailedException extends Exception {
    private static final long serialVersionUID = 1;

    RestoreFailedException(String message) {
      super(message);
    }

    boolean isOutOfRange() {
      return reason().contains("the backups do not cover");
    }

    String reason() {
      return String.valueOf(getMessage());
    }
  }

  /** A host whose directory is a plain one or, at times, behaves like a bucket. */
  public BackupCli(Deployment deployment, World world, SimSet set) {
    this.deployment = deployment;
    this.random = deployment.newRandom();
    this.seeds = new ArrayList<>(set.hosts.stream().map(SimMember::address).toList());
    this.disk = random.nextInt(3) == 0 ? new HeapBackupDisk().writingOnce() : new HeapBackupDisk();
    this.directory = new BackupDirectory(disk);
    this.commands = new ToolLauncher(world.timeline, world.network, random);
    this.followers = new ToolLauncher(world.timeline, world.network, random);
    this.minLogBytes = random.nextLong(2, 8) * SEGMENT_BYTES;
    if (deployment.has(Feature.AUTH)) {
      set.logins.addTool(commands.place());
      set.logins.addTool(followers.place());
    }
  }

  /** Starts {@code backup --keep}. */
  void backUp(Source source, int keep, Output output) {
    BackupPorts ports = commands.launch(directory);
    new BackupRun(ports, address(source), Doc.EMPTY, new Printer(commands, output))
        .keeping(keep)
        .start();
  }

  /** Starts {@code backup --follow}, with {@code --keep} unless that is 0. */
  void follow(Source source, int keep, Output output) {
    OplogArchiver.Limits limits =
        new OplogArchiver.Limits(KeepRule.of(keep), SEGMENT_BYTES, minLogBytes)
            .gathering(FOLLOW_INTERVAL_MILLIS);
    BackupPorts ports = followers.launch(directory);
    new OplogArchiver(ports, address(source), limits, new Printer(followers, output)).start();
  }

  private SourceAddress address(Source source) {
    Collections.shuffle(seeds, random);
    seeds.sort(Comparator.comparing(host -> deployment.faults().of(host.toString()).isEmpty()));
    long timeout = source == Source.DIRECT ? DIRECT_TIMEOUT_MILLIS : SELECTION_TIMEOUT_MILLIS;
    return new SourceAddress(List.copyOf(seeds), "", Preference.valueOf(source.name()), timeout);
  }

  boolean isBackingUp() {
    return !commands.process().ended();
  }

  boolean isFollowing() {
    return !followers.process().ended();
  }

  /** Ends both processes, and loses some of what they have not synced. */
  void losePower() {
    commands.process().end();
    followers.process().end();
    disk.crash(random);
  }

  /** The manifests in the directory, oldest first. */
  List<Backup> list() {
    return manifests().stream().map(BackupCli::describe).toList();
  }

  /** The names in {@code files/} that no manifest has. */
  Set<String> unreferencedFiles() {
    Set<String> names = new TreeSet<>(disk.list(StoredFile.DIRECTORY).keySet());
    manifests().forEach(each -> each.files().forEach(file -> names.remove(file.storedName())));
    return names;
  }

  /** The distinct timestamps with which the names in {@code log/} begin, oldest first. */
  List<Long> oplogFileStarts() {
    return disk.list(BackupDisk.LOG_DIRECTORY).keySet().stream()
        .map(BackupCli::startOf)
        .distinct()
        .toList();
  }

  /** The timestamp in the last name in {@code log/} that has {@code -first}, or 0. */
  long lastGapEnd() {
    return disk.list(BackupDisk.LOG_DIRECTORY).keySet().stream()
        .filter(name -> name.contains("-first"))
        .map(BackupCli::startOf)
        .max(Long::compareUnsigned)
        .orElse(0L);
  }

  private static long startOf(String oplogFile) {
    return HexFormat.fromHexDigitsToLong(oplogFile, 0, TIMESTAMP_DIGITS);
  }

  private List<BackupManifest> manifests() {
    try {
      return directory.descriptions();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Backup describe(BackupManifest manifest) {
    BackupManifest.End end = manifest.end();
    return new Backup(
        manifest.name(),
        manifest.takenBy() == TakenBy.COMMAND,
        end.entry().timestamp(),
        end.millis());
  }

  /** Runs {@code restore --check}. */
  List<Span> check() throws RestoreFailedException {
    BackupCheck check = run(() -> BackupCheck.run(directory));
    if (!check.problems().isEmpty()) {
      throw new RestoreFailedException(String.join("; ", check.problems()));
    }
    return check.backups().stream()
        .map(each -> new Span(describe(each.backup()), each.reachMillis()))
        .toList();
  }

  /** Runs {@code restore --backup}. */
  Restored restoreBackup(String name, String namespace) throws RestoreFailedException {
    return run(() -> restore(RestorePlan.of(directory, name), namespace));
  }

  /** Runs {@code restore --until}. */
  Restored restoreUntil(long millis, String namespace) throws RestoreFailedException {
    return run(() -> restore(RestorePlan.until(directory, millis), namespace));
  }

  /** Runs {@code restore} without a moment. */
  Restored restoreNewest(String namespace) throws RestoreFailedException {
    return run(() -> restore(RestorePlan.newest(directory), namespace));
  }

  private Restored restore(RestorePlan plan, String namespace) throws IOException {
    List<Doc> documents = new ArrayList<>();
    StoredData.documents(
        commands.restore(plan).stableStore(), Namespace.parse(namespace), documents::add);
    return new Restored(plan.upTo().timestamp(), documents);
  }

  private interface Command<R> {
    R run() throws IOException;
  }

  private static <R> R run(Command<R> command) throws RestoreFailedException {
    try {
      return command.run();
    } catch (IOException | TapdbException failed) {
      throw new RestoreFailedException(failed.toString());
    }
  }

  /** Passes reports on as events of the users, so that the tool does not catch a violation. */
  private final class Printer implements OplogArchiver.Listener {
    private final ToolLauncher launcher;
    private final Output output;
    private String lastProblem = "";

    Printer(ToolLauncher launcher, Output output) {
      this.launcher = launcher;
      this.output = output;
    }

    @Override
    public void retrying(String reason) {
      if (!reason.equals(lastProblem)) {
        lastProblem = reason;
        deployment.log("backup tool: %s; trying again", reason);
      }
    }

    @Override
    public void done(BackupManifest backup, BackupRun.Totals totals) {
      deployment.log(
          "backup %s from %s is complete, and has removed %d",
          describe(backup), backup.source().host(), totals.dropped());
      if (launcher == commands) {
        launcher.process().end();
      }
      deployment.later(0, () -> output.completed(describe(backup)));
    }

    @Override
    public void failed(TapdbException why) {
      deployment.log("backup tool: exits with %s", why);
      // a follower's backup in progress has to release its lock, as a real process does by exiting
      deployment.later(launcher == commands ? 0 : EXIT_MILLIS, launcher.process()::end);
      boolean isLocked = why.code() == ErrorCode.CONFLICTING_OPERATION_IN_PROGRESS;
      deployment.later(0, () -> output.failed(why.toString(), isLocked));
    }

    @Override
    public void reached(OpTime entry, long millis) {
      output.stored(entry.timestamp(), millis);
    }

    @Override
    public void lost(OpTime after) {
      deployment.log("backup tool: the source no longer has the oplog after %s", after);
      output.lostOplog();
    }
  }
}
