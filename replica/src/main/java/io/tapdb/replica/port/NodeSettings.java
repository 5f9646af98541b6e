// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.election.config.MemberList;
import io.tapdb.engine.EngineSettings;
import io.tapdb.engine.catalog.CatalogMemory;
import io.tapdb.engine.store.StoreSettings;
import io.tapdb.engine.write.Transactions;
import io.tapdb.engine.write.WriteAccounts;
import io.tapdb.oplog.OplogSettings;
import java.util.Map;

/**
 * The start options of a node.
 *
 * @param setName the replica set, empty for a standalone node
 * @param heapBytes the base size of the heap, without what it can borrow
 * @param oplog the sizes of the oplog; a size that was set by command takes precedence
 * @param oplogMinRetentionHours how long oplog entries are kept at least, 0 for no minimum
 * @param volatileStore whether the store loses everything at a restart
 * @param limits limits on requests, clients and memory
 * @param parameters initial parameter values by name, as text
 * @param access how access is controlled
 * @param members the hosts with which it forms its set
 */
public record NodeSettings(
    String setName,
    long heapBytes,
    OplogSettings oplog,
    double oplogMinRetentionHours,
    boolean volatileStore,
    Limits limits,
    Map<String, String> parameters,
    AccessSettings access,
    MemberList members) {
  /** Settings without a list of members. */
  public NodeSettings(
      String setName,
      long heapBytes,
      OplogSettings oplog,
      double oplogMinRetentionHours,
      boolean volatileStore,
      Limits limits,
      Map<String, String> parameters,
      AccessSettings access) {
    this(
        setName,
        heapBytes,
        oplog,
        oplogMinRetentionHours,
        volatileStore,
        limits,
        parameters,
        access,
        MemberList.NONE);
  }

  /** A copy with another list of members. */
  public NodeSettings withMembers(MemberList other) {
    return new NodeSettings(
        setName,
        heapBytes,
        oplog,
        oplogMinRetentionHours,
        volatileStore,
        limits,
        parameters,
        access,
        other);
  }

  /** A copy with other limits. */
  public NodeSettings withLimits(Limits other) {
    return new NodeSettings(
        setName,
        heapBytes,
        oplog,
        oplogMinRetentionHours,
        volatileStore,
        other,
        parameters,
        access,
        members);
  }

  /** A copy with other access control. */
  public NodeSettings withAccess(AccessSettings other) {
    return new NodeSettings(
        setName,
        heapBytes,
        oplog,
        oplogMinRetentionHours,
        volatileStore,
        limits,
        parameters,
        other,
        members);
  }

  /** The settings of its engine, whose own accounts this adds to those of the node. */
  public EngineSettings engine(NodeMemory accounts) {
    long maxHeap = heapBytes + limits.borrowableBytes();
    return new EngineSettings(
        StoreSettings.ofHeap(heapBytes),
        Transactions.Settings.ofHeap(maxHeap),
        CatalogMemory.ofHeap(accounts.node(), heapBytes),
        WriteAccounts.ofHeap(
            maxHeap, accounts.operations(), accounts.transactions(), accounts.reserve()));
  }

  /** Whether the node was started as a member of a set. */
  public boolean isMember() {
    return !setName.isEmpty();
  }
}
