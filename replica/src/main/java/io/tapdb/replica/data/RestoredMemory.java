// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.MemoryImage;
import io.tapdb.engine.store.MemoryTables;
import io.tapdb.oplog.LogDisk;
import io.tapdb.oplog.OpTime;
import java.io.IOException;

/**
 * The documents of collections in memory on their way from a restore to the first start of the
 * node: files next to the oplog, which that start loads and deletes.
 */
public final class RestoredMemory {
  private RestoredMemory() {}

  /** Leaves the tables for the next start. */
  public static void store(MemoryTables tables, LogDisk disk) throws IOException {
    MemoryImage image = new MemoryImage(tables);
    for (Checkpoint.FileInfo file : image.files()) {
      disk.replace(file.name(), image.content(file.name()));
    }
  }

  /**
   * Loads what a restore has left, if anything.
   *
   * @param flushed the last entry in the stable store
   * @param keep whether the files stay, because the data never change
   */
  public static void load(MemoryTables tables, OpTime flushed, LogDisk disk, boolean keep)
      throws IOException {
    byte[] first = disk.read(MemoryImage.name(0));
    if (first != null) {
      MemoryImage.begin(tables, flushed);
      MemoryImage.load(tables, first);
    }
    int count = 1;
    for (byte[] file = disk.read(MemoryImage.name(count));
        file != null;
        file = disk.read(MemoryImage.name(++count))) {
      if (first != null) {
        MemoryImage.load(tables, file);
      }
    }
    if (first != null && disk.list().stream().filter(MemoryImage::isName).count() > count) {
      throw new IOException(MemoryImage.name(count) + " is missing; restore the backup again");
    }
    if (!keep) {
      delete(disk, first != null, count);
    }
  }

  /** In an order after which the next start finds what is left, and loads none of it. */
  private static void delete(LogDisk disk, boolean withFirst, int count) throws IOException {
    if (withFirst) {
      disk.delete(MemoryImage.name(0));
    }
    for (int number = count - 1; number > 0; number--) {
      disk.delete(MemoryImage.name(number));
    }
  }
}
