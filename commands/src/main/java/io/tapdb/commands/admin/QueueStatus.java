// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.admission.AdmissionState;
import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.flow.FlowControl;
import io.tapdb.replica.node.OperationRegistry;
import io.tapdb.replica.port.NodeClock;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The section {@code queues} of {@code serverStatus}. */
public record QueueStatus(
    OperationRegistry operations,
    FlowControl flow,
    ConcernWaiters waiters,
    AdmissionState admission,
    NodeClock clock) {
  /** Counts the requests in progress, those that wait, and how often long work has given way. */
  public void write(DocWriter into) {
    into.put("underWay", (long) operations.all().size())
        .put("underWayBytes", operations.requestBytes())
        .put("waitingForTicket", (long) flow.status().waiting())
        .put("waitingForReplication", (long) waiters.size());
    into.open("admission")
        .put("demand", admission.demand(clock.nanos()).name().toLowerCase(Locale.ROOT))
        .put("preemptions", admission.preemptions.sum())
        .put("preemptedMicros", TimeUnit.NANOSECONDS.toMicros(admission.preemptedNanos.sum()))
        .put("longWrites", admission.longWrites.sum())
        .put("deferredWrites", admission.deferredWrites.sum())
        .put("bufferWaits", admission.bufferWaits.sum())
        .close();
  }
}
