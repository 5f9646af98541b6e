// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.util.Bits;

/** A segment with fewer live documents than it has by itself. */
final class MaskedReader extends FilterLeafReader {
  private final Bits live;
  private final int liveCount;

  MaskedReader(LeafReader segment, Bits live, int liveCount) {
    super(segment);
    this.live = live;
    this.liveCount = liveCount;
  }

  @Override
  public Bits getLiveDocs() {
    return live;
  }

  @Override
  public int numDocs() {
    return liveCount;
  }

  @Override
  public CacheHelper getCoreCacheHelper() {
    return in.getCoreCacheHelper();
  }

  @Override
  public CacheHelper getReaderCacheHelper() {
    return null;
  }
}
