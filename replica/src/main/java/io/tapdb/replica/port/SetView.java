// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import java.util.Optional;
import org.bson.types.ObjectId;

/**
 * An immutable snapshot of what a node knows about its set; replaced at every change, read by any
 * thread.
 *
 * @param core the roles and states of the members, from the election core
 * @param processId different at each start of the process
 * @param counter increases whenever the reply to {@code hello} changes
 * @param madeAtNanos the monotonic time to which the times in {@code core} refer
 * @param withdrawn whether drivers should leave this secondary alone, although it can be read
 */
public record SetView(
    CoreView core, ObjectId processId, long counter, long madeAtNanos, boolean withdrawn) {

  /** Of a member that is offered to drivers. */
  public SetView(CoreView core, ObjectId processId, long counter, long madeAtNanos) {
    this(core, processId, counter, madeAtNanos, false);
  }

  /** The same view, withdrawn or not; only a secondary can be. */
  public SetView withWithdrawn(boolean wanted) {
    return new SetView(
        core, processId, counter, madeAtNanos, wanted && state() == MemberState.SECONDARY);
  }

  public SetView withCounter(long newCounter) {
    return new SetView(core, processId, newCounter, madeAtNanos, withdrawn);
  }

  /** Whether the difference from that view must be announced to clients. */
  public boolean differsForClients(SetView other) {
    return state() != other.state()
        || withdrawn != other.withdrawn
        || term() != other.term()
        || isWritable() != other.isWritable()
        || core.role().primaryId() != other.core.role().primaryId()
        || core.selfId() != other.core.selfId()
        || !config().map(SetConfig::version).equals(other.config().map(SetConfig::version));
  }

  public Optional<SetConfig> config() {
    return core.config();
  }

  public MemberState state() {
    return core.role().state();
  }

  public long term() {
    return core.role().term();
  }

  /** Whether users may write here. */
  public boolean isWritable() {
    return core.isWritable();
  }

  /** Whether users may read here, if their read preference allows a secondary. */
  public boolean isReadable() {
    return state().isReadable();
  }

  /** This member in the configuration; empty if it is not listed. */
  public Optional<Member> self() {
    return config().flatMap(config -> config.byId(core.selfId()));
  }

  /** The primary in the configuration; empty if none is known. */
  public Optional<Member> primary() {
    return config().flatMap(config -> config.byId(core.role().primaryId()));
  }
}
