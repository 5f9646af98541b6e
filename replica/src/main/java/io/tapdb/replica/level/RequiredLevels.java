// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.level;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The feature levels required to read what this member stores: of its log and data, and of its
 * configuration. The directory is marked with the higher one before anything of that level is
 * stored. Thread-safe.
 */
public final class RequiredLevels {
  private final DirectoryMark mark;
  private volatile int data;
  private int config;

  public RequiredLevels(DirectoryMark mark) {
    this.mark = mark;
  }

  /** The highest level that this member supports. */
  public int supported() {
    return mark.supported();
  }

  /** The level of log and data: members that do not support it get neither. */
  public int data() {
    return data;
  }

  /**
   * Sets the levels found at startup, or after a rollback or an initial sync, which may be lower
   * than before.
   *
   * @param stored the level of the data
   * @param whole whether the data include everything in the oplog; if not, the mark of the
   *     directory still counts
   * @param ofConfig the level of the configuration
   * @throws IOException if this version does not support one of them
   */
  public synchronized void opened(int stored, boolean whole, int ofConfig) throws IOException {
    int found = whole ? stored : Math.max(stored, mark.data());
    if (Math.max(found, ofConfig) > supported()) {
      throw new IOException(
          "the data are of feature level "
              + Math.max(found, ofConfig)
              + ", which requires "
              + FeatureLevel.versions(Math.max(found, ofConfig))
              + ", and this version supports "
              + supported()
              + "; use the version that wrote them");
    }
    data = found;
    config = ofConfig;
    mark();
  }

  /** Called before an entry of another member is stored. */
  public void beforeAppend(byte[] entry) {
    int level = StoredLevel.in(new Doc(entry));
    if (level > data) {
      raiseData(level);
    }
  }

  /** Called before log or data get something of that level. */
  public synchronized void raiseData(int level) {
    if (level > supported()) {
      throw new IllegalStateException(
          "data of feature level " + level + " arrived, and this version supports " + supported());
    }
    int before = data;
    data = Math.max(before, level);
    try {
      mark();
    } catch (IOException failed) {
      data = before;
      throw new UncheckedIOException(failed);
    }
  }

  /** Called before a configuration of that level is stored. */
  public synchronized void raiseConfig(int level) throws IOException {
    config = Math.max(config, level);
    mark();
  }

  /** Called after a configuration of that level has replaced the previous one. */
  public synchronized void storedConfig(int level) throws IOException {
    config = level;
    mark();
  }

  private void mark() throws IOException {
    int needed = Math.max(data, config);
    if (mark.level() != needed || mark.data() != data) {
      mark.set(needed, data);
    }
  }
}
