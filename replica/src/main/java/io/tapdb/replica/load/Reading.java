// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import io.tapdb.replica.data.SyncTimes;
import io.tapdb.replica.port.Machine;
import io.tapdb.replica.port.ProcessFacts;
import java.util.Map;
import java.util.Optional;

/** The counters of the process, its machine and its disk at one time. */
record Reading(
    long nanos,
    Map<Machine.Figure, Long> machine,
    Optional<ProcessFacts.Usage> usage,
    SyncTimes.Totals syncs) {}
