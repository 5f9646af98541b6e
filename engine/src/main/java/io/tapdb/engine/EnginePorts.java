// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.sort.Spill;
import io.tapdb.engine.searchindex.SearchIndexes;
import io.tapdb.engine.store.RecordCache;
import io.tapdb.engine.store.SpillStore;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.write.Journal;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The engine's interfaces to the outside.
 *
 * @param stableStore holds the data that can never be rolled back, on disk
 * @param spillStore disk space for versions that cannot be flushed yet
 * @param cache frequently read values of the stable store
 * @param localStore the store of data that are not in the log
 * @param spills creates disk space for one sort
 * @param journal the log
 * @param clock time
 * @param random randomness; thread-safe
 * @param workers threads that may wait for the disk
 * @param processors how many of them can compute at once
 * @param onFault called with broken invariants
 * @param search the files of search indexes
 */
public record EnginePorts(
    StableStore stableStore,
    SpillStore spillStore,
    RecordCache cache,
    StableStore localStore,
    Supplier<Spill> spills,
    Journal journal,
    InstantSource clock,
    RandomGenerator random,
    Executor workers,
    int processors,
    Consumer<Throwable> onFault,
    SearchIndexes.Setup search) {}
