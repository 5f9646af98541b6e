// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bucket.BucketReader;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.modify.BucketInsert;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.write.WriteListener;
import java.util.List;

/** The time series collection into which one request inserts buckets. */
record BucketTarget(
    Writes writes, DataSet set, Namespace buckets, boolean ordered, Writes.Call call)
    implements BucketInsert.Target {
  @Override
  public BucketReader reader() {
    CollectionEntry collection = set.catalogs().newest().ownerOfBuckets(buckets);
    if (collection == null) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          "cannot write to '"
              + buckets
              + "': there is no time series collection "
              + buckets.withoutBuckets());
    }
    TimeSeries series = collection.timeSeries();
    return new BucketReader(series.timeField(), series.metaField());
  }

  @Override
  public int firstStatement() {
    return call.retryable() == null ? 0 : call.retryable().statement();
  }

  @Override
  public void insert(List<Doc> measurements, int place, WriteListener<InsertResult> listener) {
    RetryableWrite retryable = call.retryable() == null ? null : call.retryable().from(place);
    Writes.Call group =
        new Writes.Call(
            call.operation(),
            false,
            retryable,
            call.transaction(),
            call.validation().keepingEmptyTimestamps());
    writes.insert(buckets.withoutBuckets(), measurements, ordered, group, listener);
  }
}
