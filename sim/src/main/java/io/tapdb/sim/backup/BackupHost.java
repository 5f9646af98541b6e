// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.backup;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.BackupPorts;
import io.tapdb.backup.client.BackupRun;
import io.tapdb.backup.client.KeepRule;
import io.tapdb.backup.client.OplogArchiver;
import io.tapdb.backup.client.SourceAddress;
import io.tapdb.backup.client.SourceAddress.Preference;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A host that takes backups into one directory, or follows the oplog, with the code of the real
 * tool. Each run of the tool ends with a power failure, often in the middle of its work.
 */
public final class BackupHost {
  private static final long LONGEST_PAUSE_MILLIS = 3000;
  private static final long TIMEOUT_MILLIS = 20_000;
  private static final long[] LONGEST_LIVES_MILLIS = {30, 1500, 15_000, 15_000};
  private static final int SEGMENT_BYTES = 16 << 10;
  private static final int MAX_KEPT = 4;

  /** So short that a follower gets to drop backups, also those of commands. */
  private static final long DAY_MILLIS = 10;

  private final BackupWorld world;
  private final ToolLauncher launcher;
  private final ProcessRun power;
  private final HeapBackupDisk disk = new HeapBackupDisk();
  private final BackupDirectory directory = new BackupDirectory(disk);
  private final BackupIsHistory check;
  private boolean resting;
  private String unfinished = "";

  /** A host at the next free place of the network. */
  public BackupHost(BackupWorld world) {
    this.world = world;
    this.launcher = new ToolLauncher(world.timeline(), world.network(), world.random());
    this.power = new ProcessRun(launcher.place(), 0);
    this.check = new BackupIsHistory(world, directory, launcher);
  }

  public int place() {
    return launcher.place();
  }

  /** Runs the tool again and again, until {@link #rest}. */
  public void begin() {
    later(LONGEST_PAUSE_MILLIS, this::start);
  }

  /** Ends the present run of the tool, and begins no other. */
  public void rest() {
    resting = true;
    losePower();
  }

  /** Takes one more backup, without a failure of this host; it is {@link #unfinished} till then. */
  public void takeLast() {
    unfinished = "the last backup is in progress";
    takeOne(Preference.PRIMARY);
  }

  /** What it waits for. */
  public List<String> unfinished() {
    return unfinished.isEmpty() ? List.of() : List.of(unfinished);
  }

  /** The violations found so far. */
  public List<String> problems() {
    return check.problems();
  }

  private void later(long maxMillis, Runnable task) {
    world.timeline().afterMillis(world.random().nextLong(1, maxMillis), power, task);
  }

  private void start() {
    if (resting) {
      return;
    }
    RandomGenerator random = world.random();
    Preference preference =
        List.of(Preference.values()).get(random.nextInt(Preference.values().length));
    if (random.nextInt(3) == 0) {
      KeepRule keep = new KeepRule(random.nextInt(MAX_KEPT), DAY_MILLIS);
      OplogArchiver.Limits limits =
          new OplogArchiver.Limits(keep, SEGMENT_BYTES, 4 * SEGMENT_BYTES);
      new OplogArchiver(newTool(), address(preference), limits, new Results(OpTime.NULL, false))
          .start();
    } else {
      takeOne(preference);
    }
    ProcessRun started = launcher.process();
    later(
        LONGEST_LIVES_MILLIS[random.nextInt(LONGEST_LIVES_MILLIS.length)],
        () -> {
          if (!started.ended()) {
            world.coverage().count(Coverage.Event.BACKUP_KILLED);
            losePower();
          }
        });
  }

  private void takeOne(Preference preference) {
    OpTime promised = preference == Preference.PRIMARY ? world.book().lastCommitted() : OpTime.NULL;
    new BackupRun(newTool(), address(preference), Doc.EMPTY, new Results(promised, true)).start();
  }

  private SourceAddress address(Preference preference) {
    List<HostPort> seeds = new ArrayList<>(world.hosts().stream().map(SimMember::address).toList());
    Collections.shuffle(seeds, world.random());
    return new SourceAddress(seeds, "", preference, TIMEOUT_MILLIS);
  }

  private BackupPorts newTool() {
    return launcher.launch(directory);
  }

  private void losePower() {
    if (!launcher.process().ended()) {
      launcher.process().end();
      disk.crash(world.random());
      check.restoreAll();
      begin();
    }
  }

  /** What one run of the tool reports. */
  private final class Results implements OplogArchiver.Listener {
    private final OpTime promised;
    private final boolean ends;

    /**
     * The results of a run that has not begun.
     *
     * @param promised an entry that its backup must have
     * @param ends whether the tool ends after one backup
     */
    Results(OpTime promised, boolean ends) {
      this.promised = promised;
      this.ends = ends;
    }

    /** Fetching the files takes only a moment, which other faults would rarely hit. */
    @Override
    public void opened(BackupManifest backup) {
      if (!resting && world.random().nextInt(3) == 0) {
        later(2, () -> world.hosts().forEach(host -> world.network().reset(place(), host.place())));
      }
    }

    @Override
    public void done(BackupManifest backup, BackupRun.Totals totals) {
      check.reported(backup, promised);
      if (ends) {
        unfinished = "";
        losePower();
      }
    }

    @Override
    public void failed(TapdbException why) {
      if (why.code() != ErrorCode.HOST_UNREACHABLE
          && why.code() != ErrorCode.AUTHENTICATION_FAILED) {
        check.failed(why);
      }
      unfinished = unfinished.isEmpty() ? "" : "the last backup has failed: " + why.getMessage();
      losePower();
    }
  }
}
