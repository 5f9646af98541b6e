// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.search.index.Directories;
import io.tapdb.search.index.HeapDirectories;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.store.Directory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: the heap never holds the analysis of two large records. */
@Tag("full")
class LargeRecordsTest {
  private Runnable whenAWriterOpens = () -> {};
  private boolean waited;

  @Test
  void aQueryWaitsWhileTheIndexerAnalysesALargeRecord() throws Exception {
    SearchedEngine engine = new SearchedEngine(new Watched());
    engine.create("default", SearchedEngine.TEXT);
    engine.settle();
    // small ones keep the mean size within what a query lays over the files
    for (int id = 1; id < 8; id++) {
      engine.test.insert(List.of(new DocWriter().put("_id", id).build()));
    }
    engine.settle();
    engine.test.insert(
        List.of(new DocWriter().put("_id", 0).put("t", "tea" + " ".repeat(3 << 20)).build()));

    FutureTask<Integer> found = new FutureTask<>(() -> engine.found("tea").size());
    whenAWriterOpens =
        () -> {
          Thread query = Thread.ofPlatform().start(found);
          while (!found.isDone() && query.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
          }
          waited = !found.isDone();
        };
    engine.settle();

    assertThat(found.get()).isOne();
    assertThat(waited).isTrue();
  }

  /** An idle index opens its writer while it puts the next record. */
  private final class Watched implements Directories {
    private final HeapDirectories heap = new HeapDirectories();

    @Override
    public MergeScheduler scheduler() {
      whenAWriterOpens.run();
      return heap.scheduler();
    }

    @Override
    public Directory open(String name) {
      return heap.open(name);
    }

    @Override
    public boolean has(String name) {
      return heap.has(name);
    }

    @Override
    public Set<String> names() {
      return heap.names();
    }

    @Override
    public void delete(String name) {
      heap.delete(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
      heap.rename(from, to);
    }
  }
}
