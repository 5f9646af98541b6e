// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.ycsb;

import java.util.Properties;
import site.ycsb.Client;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;
import site.ycsb.workloads.CoreWorkload;

/**
 * The core workloads A to F of YCSB, with the proportions and distributions of its own workload
 * files; scan lengths are uniform from 1 to 100. Everything else has YCSB's defaults: ten fields of
 * 100 bytes, reads of all fields, writes of one field, keys in hashed insertion order.
 */
public enum CoreMix {
  /** Session store: as many updates as reads. */
  A("zipfian", "read", 0.5, "update", 0.5),
  /** Photo tags: few updates. */
  B("zipfian", "read", 0.95, "update", 0.05),
  /** User profiles: only reads. */
  C("zipfian", "read", 1, "update", 0),
  /** Status updates: the latest inserts are read most. */
  D("latest", "read", 0.95, "insert", 0.05),
  /** Threaded conversations: short scans. */
  E("zipfian", "scan", 0.95, "insert", 0.05),
  /** User records: read, modify, write. */
  F("zipfian", "read", 0.5, "readmodifywrite", 0.5);

  private static final int LONGEST_SCAN = 100;

  private final String distribution;
  private final String often;
  private final double often01;
  private final String seldom;
  private final double seldom01;

  CoreMix(String distribution, String often, double often01, String seldom, double seldom01) {
    this.distribution = distribution;
    this.often = often;
    this.often01 = often01;
    this.seldom = seldom;
    this.seldom01 = seldom01;
  }

  Properties properties(long records) {
    Properties properties = new Properties();
    for (String kind : new String[] {"read", "update", "scan", "insert", "readmodifywrite"}) {
      double proportion = kind.equals(often) ? often01 : kind.equals(seldom) ? seldom01 : 0;
      properties.setProperty(kind + "proportion", String.valueOf(proportion));
    }
    properties.setProperty(CoreWorkload.REQUEST_DISTRIBUTION_PROPERTY, distribution);
    properties.setProperty(CoreWorkload.MAX_SCAN_LENGTH_PROPERTY, String.valueOf(LONGEST_SCAN));
    properties.setProperty(Client.RECORD_COUNT_PROPERTY, String.valueOf(records));
    // how far the zipfian distribution extends beyond the loaded keys
    properties.setProperty(Client.OPERATION_COUNT_PROPERTY, String.valueOf(records));
    return properties;
  }

  /** A workload that is not loaded yet. */
  CoreWorkload workload(long records) {
    Properties properties = properties(records);
    Measurements.setProperties(properties);
    CoreWorkload workload = new CoreWorkload();
    try {
      workload.init(properties);
    } catch (WorkloadException e) {
      throw new IllegalStateException("workload " + this, e);
    }
    return workload;
  }
}
