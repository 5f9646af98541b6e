// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.EntriesFile;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.oplog.OpTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checkpoints of a RocksDB store: directories of hard links to its files, which never change,
 * so that a checkpoint copies nothing and survives a restart. An incomplete checkpoint has a
 * different directory name and is deleted at the next start.
 */
final class LinkedCheckpoints {
  private static final Pattern NAME = Pattern.compile("(\\d+)_(\\d+)_(\\d+)");

  private final Path checkpoints;

  LinkedCheckpoints(Path base) {
    this.checkpoints = new StoreDirectories(base).checkpoints();
  }

  /** Makes a checkpoint of the current state, of hard links if possible and accepted. */
  Checkpoint make(long id, List<String> accepted, RocksStableStore base) throws IOException {
    StoreDirectories.create(checkpoints);
    if (!accepted.contains(RocksStableStore.FORMAT) || !base.hasLinks()) {
      EntriesFile.checkAccepted(accepted);
      try (StableSnapshot snapshot = base.snapshot()) {
        return DirectoryCheckpoint.ofEntries(id, snapshot, checkpoints.resolve(id + "_entries"));
      }
    }
    Path begun = checkpoints.resolve(id + "_new");
    OpTime at = base.link(begun);
    Path made =
        checkpoints.resolve(id + "_" + Long.toUnsignedString(at.timestamp()) + "_" + at.term());
    Files.move(begun, made, StandardCopyOption.ATOMIC_MOVE);
    return new DirectoryCheckpoint(id, made, RocksStableStore.FORMAT, at);
  }

  /** The checkpoints that an earlier process has left. */
  List<Checkpoint> leftovers() throws IOException {
    List<Checkpoint> found = new ArrayList<>();
    if (Files.exists(checkpoints)) {
      for (Path directory : StoreDirectories.list(checkpoints)) {
        Matcher name = NAME.matcher(directory.getFileName().toString());
        if (name.matches()) {
          long timestamp = Long.parseUnsignedLong(name.group(2));
          OpTime at = new OpTime(timestamp, Long.parseLong(name.group(3)));
          long id = Long.parseLong(name.group(1));
          found.add(new DirectoryCheckpoint(id, directory, RocksStableStore.FORMAT, at));
        } else {
          FileTrees.delete(directory);
        }
      }
    }
    return found;
  }
}
