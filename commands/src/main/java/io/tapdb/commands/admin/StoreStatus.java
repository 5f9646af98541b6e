// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.Parameters;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The sections of {@code serverStatus} about the oplog and the store. */
public record StoreStatus(NodeData data, boolean volatileStore, Parameters parameters) {
  public void oplogTruncation(DocWriter into) {
    into.put("oplogMinRetentionHours", data.maintenance().oplogLimits().minRetentionHours())
        .put("truncateCount", data.maintenance().segmentsDropped());
  }

  public void storageEngine(DocWriter into) {
    String name = volatileStore ? "memory" : "rocksdb";
    into.put("name", reportsWiredTiger() ? "wiredTiger" : name)
        .put("tapdbName", reportsWiredTiger() ? Value.of(name) : Value.MISSING)
        .put("supportsCommittedReads", true)
        .put("supportsSnapshotReadConcern", true)
        .put("persistent", !volatileStore)
        .put("readOnly", false);
  }

  public boolean reportsWiredTiger() {
    return parameters.reportWiredTiger.get();
  }

  /** The figures that collectors expect beside that engine's name, of the record cache. */
  public void wiredTiger(long sessions, DocWriter into) {
    Map<String, Long> cache = data.engine().maintenance().cacheStatistics();
    ToLongFunction<String> figure = name -> cache.getOrDefault(name, 0L);
    into.open("cache")
        .put("bytes currently in the cache", figure.applyAsLong("bytes"))
        .put("maximum bytes configured", figure.applyAsLong("maxBytes"))
        .put("pages currently held in the cache", figure.applyAsLong("entries"))
        .put("pages read into cache", figure.applyAsLong("misses"))
        .put(
            "pages requested from the cache",
            figure.applyAsLong("hits") + figure.applyAsLong("misses"))
        .put("unmodified pages evicted", figure.applyAsLong("evictions"))
        // it holds only what is on disk
        .put("tracked dirty bytes in the cache", 0L)
        .put("modified pages evicted", 0L)
        .close()
        .open("session")
        .put("open session count", sessions)
        .close();
  }

  public void store(DocWriter into) {
    facts("versions", data.engine().maintenance().statistics(), into);
    facts("base", data.engine().stableStore().statistics(), into);
    facts("cache", data.engine().maintenance().cacheStatistics(), into);
    into.put("preImageBytes", data.engine().images().bytes());
  }

  private static void facts(String name, Map<String, Long> facts, DocWriter into) {
    into.open(name);
    new TreeMap<>(facts).forEach(into::put);
    into.close();
  }

  public void oplog(DocWriter into) {
    OpTime latest = data.oplog().last();
    into.putTimestamp("earliestOptime", data.oplog().first().timestamp())
        .open("latestOptime")
        .putTimestamp("ts", latest.timestamp())
        .put("t", latest.term())
        .close()
        .put("sizeBytes", data.oplog().space().bytes())
        .put("usedBytes", data.oplog().usedBytes())
        .put("maxBytes", data.oplog().space().settings().maxBytes());
  }
}
