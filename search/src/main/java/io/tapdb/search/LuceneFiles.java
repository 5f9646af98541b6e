// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.LanguageDictionary;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.text.SampleText;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.engine.searchindex.IndexFiles;
import io.tapdb.engine.searchindex.PinnedCommit;
import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.searchindex.StagedFiles;
import io.tapdb.search.index.Directories;
import io.tapdb.search.index.LuceneIndex;
import io.tapdb.search.index.OpenCommit;
import io.tapdb.search.index.StagedDirectory;
import io.tapdb.search.text.TextTokens;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** The search indexes of a node, in Lucene. No class of Lucene is loaded before the first index. */
public final class LuceneFiles implements SearchFiles {
  /** Room for a new oplog and the first flushes. */
  private static final long SPARE_BYTES = 320L << 20;

  private final Directories directories;
  private final long heapBytes;
  private final Set<LanguageDictionary> dictionaries = ConcurrentHashMap.newKeySet();

  /**
   * Keeps indexes in these directories.
   *
   * @param heapBytes the heap of the node, of which buffers and merges get a share
   */
  public LuceneFiles(Directories directories, long heapBytes) {
    this.directories = directories;
    this.heapBytes = heapBytes;
  }

  @Override
  public IndexFiles index(String name, SearchDefinition definition) {
    dictionaries.addAll(definition.dictionaries());
    return new LuceneIndex(name, directories, definition, Schemas.of(definition), heapBytes);
  }

  @Override
  public Doc analyze(TextDefinition definition, SampleText sample, Operation operation) {
    return TextTokens.of(definition, sample, operation);
  }

  @Override
  public Set<String> names() throws IOException {
    Set<String> names = new TreeSet<>(directories.names());
    names.removeIf(name -> name.endsWith(StagedDirectory.SUFFIX));
    return names;
  }

  @Override
  public long dictionaryBytes() {
    return dictionaries.stream().mapToLong(LanguageDictionary::bytes).sum();
  }

  @Override
  public Doc note(String name) throws IOException {
    return LuceneIndex.note(directories, name);
  }

  @Override
  public void delete(String name) throws IOException {
    directories.delete(name);
  }

  @Override
  public PinnedCommit pin(String name) throws IOException {
    return OpenCommit.of(directories, name);
  }

  @Override
  public boolean hasRoomFor(long bytes) {
    return bytes <= directories.usableBytes() - SPARE_BYTES;
  }

  @Override
  public StagedFiles stage(String name) throws IOException {
    return new StagedDirectory(directories, name);
  }

  @Override
  public void deleteStaged() throws IOException {
    for (String name : directories.names()) {
      if (name.endsWith(StagedDirectory.SUFFIX)) {
        directories.delete(name);
      }
    }
  }
}
