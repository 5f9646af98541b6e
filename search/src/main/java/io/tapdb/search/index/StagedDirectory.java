// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.engine.searchindex.StagedFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.util.IOUtils;

/**
 * A copy of an index in a directory beside the others, which gets the name of the index at the end.
 */
public final class StagedDirectory implements StagedFiles {
  /** Ends the names of such directories. */
  public static final String SUFFIX = ".import";

  private final Directories directories;
  private final String name;
  private final Directory directory;
  private final Map<String, IndexOutput> unfinished = new HashMap<>();

  public StagedDirectory(Directories directories, String name) throws IOException {
    directories.delete(name + SUFFIX);
    this.directories = directories;
    this.name = name;
    this.directory = directories.open(name + SUFFIX);
  }

  @Override
  public void append(String file, byte[] piece, int length, boolean isLast) throws IOException {
    if (!unfinished.containsKey(file)) {
      unfinished.put(file, directory.createOutput(file, IOContext.DEFAULT));
    }
    unfinished.get(file).writeBytes(piece, length);
    if (isLast) {
      unfinished.remove(file).close();
      directory.sync(List.of(file));
    }
  }

  @Override
  public void install() throws IOException {

    directory.syncMetaData();
    directories.rename(name + SUFFIX, name);
  }

  @Override
  public void close() {
    IOUtils.closeWhileHandlingException(unfinished.values());
    // the next start deletes what stays
    IOUtils.closeWhileHandlingException(directory, () -> directories.delete(name + SUFFIX));
  }
}
