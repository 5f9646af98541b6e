// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.io;

import io.tapdb.engine.io.FileTrees;
import io.tapdb.search.index.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NoLockFactory;

/** Keeps each index in a directory of its own, below one that is created with the first. */
public final class DiskDirectories implements Directories {
  private final Path root;

  /** One large merge runs at a time, so that one budget of the heap is enough. */
  private final Semaphore largeMerges = new Semaphore(1, true);

  private final Semaphore smallMerges =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 4), true);

  public DiskDirectories(Path root) {
    this.root = root;
  }

  @Override
  public Directory open(String name) throws IOException {
    return Mapped.open(root.resolve(name));
  }

  @Override
  public boolean has(String name) {
    return Files.exists(root.resolve(name));
  }

  @Override
  public Set<String> names() throws IOException {
    if (!Files.isDirectory(root)) {
      return Set.of();
    }
    try (Stream<Path> all = Files.list(root)) {
      return all.map(each -> each.getFileName().toString()).collect(Collectors.toSet());
    }
  }

  @Override
  public void delete(String name) throws IOException {
    FileTrees.delete(root.resolve(name));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(root.resolve(from), root.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    FileTrees.force(root);
  }

  @Override
  public long usableBytes() {
    return (Files.exists(root) ? root : root.toAbsolutePath().resolveSibling(""))
        .toFile()
        .getUsableSpace();
  }

  @Override
  public MergeScheduler scheduler() {
    return SharedMerges.of(smallMerges, largeMerges);
  }

  /**
   * A separate class, so that the JVM's bytecode verifier loads Lucene only when an index is
   * opened.
   */
  private static final class Mapped {
    static Directory open(Path path) throws IOException {
      // the node has locked its whole data directory
      return new MMapDirectory(path, NoLockFactory.INSTANCE);
    }
  }
}
