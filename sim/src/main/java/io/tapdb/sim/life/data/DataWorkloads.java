// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.data;

import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Workload;
import java.util.ArrayList;
import java.util.List;

/** Assembles the applications that write and read documents. */
public final class DataWorkloads {
  private DataWorkloads() {}

  /** The workloads for the features of a life, in the order in which they are verified. */
  public static List<Workload> of(Deployment deployment) {
    List<Workload> all = new ArrayList<>();
    all.add(DurabilityWorkload.ofDocuments(deployment));
    if (deployment.has(Feature.TIME_SERIES)) {
      all.add(DurabilityWorkload.ofMeasurements(deployment));
    }
    if (deployment.has(Feature.SESSIONS)) {
      all.add(new CounterWorkload(deployment));
      all.add(new BankWorkload(deployment));
    }
    if (deployment.has(Feature.CURSORS)) {
      all.add(new CursorWorkload(deployment));
      all.add(new ReportWorkload(deployment));
    }
    if (deployment.has(Feature.CHANGE_STREAMS)) {
      all.add(new ChangeStreamWorkload(deployment));
    }
    if (deployment.has(Feature.EXPIRY)) {
      all.add(new ExpiryWorkload(deployment, ExpiryWorkload.Rule.TTL_INDEX));
      all.add(new ExpiryWorkload(deployment, ExpiryWorkload.Rule.AGE));
    }
    if (deployment.has(Feature.DISCONNECTS)) {
      all.add(new IndexBuildWorkload(deployment));
    }
    if (deployment.has(Feature.UNDO)) {
      all.add(new UndoWorkload(deployment));
    }
    all.add(new Convergence(deployment));
    return all;
  }
}
