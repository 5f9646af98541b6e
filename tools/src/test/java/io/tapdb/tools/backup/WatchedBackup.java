// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.client.BackupPorts;
import io.tapdb.backup.client.BackupRun;
import io.tapdb.backup.client.OplogArchiver;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.oplog.OpTime;
import io.tapdb.server.RunningServer;
import io.tapdb.server.process.SystemClock;
import io.tapdb.server.process.WorkerPool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** A backup in this process that, unlike the tool, a test can hold up and stop. */
final class WatchedBackup implements OplogArchiver.Listener, AutoCloseable {
  private final CompletableFuture<BackupManifest> complete = new CompletableFuture<>();
  private final WorkerPool loop =
      new WorkerPool(1, Integer.MAX_VALUE, complete::completeExceptionally);
  private final Remote.Connection source;
  private final BackupPorts ports;
  private volatile Runnable whenOpened = () -> {};
  private volatile long reachedMillis;

  WatchedBackup(RunningServer node, Path dir) throws IOException {
    source = CommandLine.populateCommand(new Remote(), Nodes.uri(node)).connect();
    ports =
        new BackupPorts(
            source.peers(),
            loop,
            loop,
            new SystemClock(),
            DirectoryDisk.writable(dir, warning -> {}));
  }

  /** Takes a backup, and runs that after it has begun and before it fetches anything. */
  void take(Runnable meanwhile) {
    whenOpened = meanwhile;
    new BackupRun(ports, source.address(), Doc.EMPTY, this).start();
    awaitBackup();
  }

  /** Takes a backup and goes on following the oplog. */
  void follow() {
    new OplogArchiver(ports, source.address(), 0, this).start();
    awaitBackup();
  }

  private void awaitBackup() {
    assertThat(complete).succeedsWithin(1, TimeUnit.MINUTES);
  }

  /** Waits until the directory has the oplog up to a later time than that. */
  void awaitLaterThan(long millis) {
    Nodes.eventually(() -> assertThat(reachedMillis).isGreaterThan(millis));
  }

  @Override
  public void opened(BackupManifest backup) {
    whenOpened.run();
  }

  @Override
  public void done(BackupManifest backup, BackupRun.Totals totals) {
    complete.complete(backup);
  }

  @Override
  public void reached(OpTime entry, long millis) {
    reachedMillis = millis;
  }

  @Override
  public void failed(TapdbException why) {
    complete.completeExceptionally(why);
  }

  @Override
  public void close() {
    var unused = loop.stop();
    source.close();
  }
}
