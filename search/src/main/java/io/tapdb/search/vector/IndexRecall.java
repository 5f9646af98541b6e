// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BinaryVector;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.engine.searchindex.Recall;
import io.tapdb.engine.searchindex.RecallCheck;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.util.IOUtils;

/** Takes a {@link RecallSample} of each column of an index in turn, and keeps the worst. */
public final class IndexRecall implements RecallCheck {
  private final Deque<VectorColumn> columns = new ArrayDeque<>();
  private final IndexReader reader;
  private final SplittableRandom random;
  private RecallSample sample;
  private Recall worst;

  public IndexRecall(List<VectorField> fields, IndexReader reader, long seed) {

    for (VectorField field : fields) {
      Arrays.stream(BinaryVector.Type.values())
          .map(type -> new VectorColumn(field, type))
          .forEach(columns::add);
    }
    this.reader = reader;
    this.random = new SplittableRandom(seed);
    reader.incRef();
  }

  @Override
  public boolean step(Operation operation) throws IOException {
    try {
      while (sample == null && !columns.isEmpty()) {
        RecallSample next = new RecallSample(columns.remove(), reader, random);
        sample = next.isEmpty() ? null : next;
      }
      if (sample != null && !sample.step(operation.meter())) {
        Recall recall = sample.result();
        worst = worst == null || recall.value() < worst.value() ? recall : worst;
        sample = null;
      }
      return sample != null || !columns.isEmpty();
    } catch (TapdbException interrupted) {
      throw interrupted;
    } catch (RuntimeException | InternalError unreadable) {
      // Lucene trusts its files, so a flaw may cause any exception
      throw new IOException(unreadable);
    }
  }

  @Override
  public Recall result() {
    return worst;
  }

  @Override
  public void close() {
    IOUtils.closeWhileHandlingException(reader::decRef);
  }
}
