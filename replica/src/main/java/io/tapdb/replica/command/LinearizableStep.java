// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import io.tapdb.replica.concern.ConcernWaiters;
import io.tapdb.replica.concern.LeadershipProof;
import io.tapdb.replica.concern.ReadConcern;
import io.tapdb.replica.data.NodeData;

/** Has a linearizable read prove, before its reply, that this member was the primary. */
public record LinearizableStep(ReadConcern readConcern, NodeData data, ConcernWaiters waiters)
    implements Step {
  @Override
  public boolean pass(Invocation invocation, Steps.Rest rest) {
    if (invocation.fields().hasReadConcern()
        && readConcern.level(invocation.command()).equals(ReadConcernFields.LINEARIZABLE)) {
      invocation.proof(new LeadershipProof(data, waiters, invocation.operation())::verify);
    }
    return true;
  }
}
