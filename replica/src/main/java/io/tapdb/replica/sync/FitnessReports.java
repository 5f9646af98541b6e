// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageState;
import io.tapdb.replica.data.DamagedEntries;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.fitness.FitnessReport;
import io.tapdb.replica.fitness.FitnessReport.Service;
import io.tapdb.replica.fitness.Role;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Builds this member's {@link FitnessReport}, and encodes and decodes reports in the reply to an
 * {@link OplogQuery}.
 */
public final class FitnessReports {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private FitnessReports() {}

  /** This member's report, at a time of its monotonic clock. */
  public static FitnessReport of(NodeData data, CoreView view, Role part, long nowNanos) {
    Oplog log = data.oplog();
    DamageState damageState = data.damageState();
    DamagedEntries entries = data.maintenance().damagedEntries();
    return new FitnessReport(
        new FitnessReport.Store(
            data.damage().has(Damage.Kind.STORE), data.engine().flushed(), data.storeBytes()),
        new FitnessReport.Log(
            damageState.lost().contains(Damage.Kind.OPLOG) || !entries.areBehindStore(),
            entries.intactFrom().orElse(OpTime.NEVER),
            // a member that is catching up may have begun with an empty disk
            log.isEmpty()
                || damageState.durabilityFloor().isAfter(log.last())
                || !view.role().state().isReadable()),
        service(data, view.role(), part, nowNanos / NANOS_PER_MILLI),
        damageState.verdict().announces(),
        divergent(data, view),
        unreachable(view));
  }

  private static List<String> unreachable(CoreView view) {
    return view.members().stream()
        .filter(each -> !each.self() && !each.isUp())
        .flatMap(each -> view.config().flatMap(config -> config.byId(each.id())).stream())
        .map(member -> member.host().toString())
        .toList();
  }

  /** A copy has the faults of its source, even if no comparison has seen it yet. */
  private static List<String> divergent(NodeData data, CoreView view) {
    List<String> found = data.damageState().divergent();
    Stream<String> self =
        view.config().flatMap(config -> config.byId(view.selfId())).stream()
            .filter(member -> found.contains(data.lineage().source()))
            .map(member -> member.host().toString());
    return Stream.concat(found.stream(), self).toList();
  }

  private static Service service(NodeData data, CoreView.Role role, Role part, long nowMillis) {
    if (data.damageState().isStuck()) {
      return Service.STUCK;
    }
    boolean isReadable = role.state().isReadable();
    if (data.maintenance().isDiskFull()
        || role.tooStale()
        || !(isReadable || role.state() == MemberState.RECOVERING)) {
      return Service.NONE;
    }
    boolean isFrozen = role.frozenUntil() > 0 && role.frozenUntil() > nowMillis;
    return isReadable && !isFrozen && part.canSucceed() ? Service.FULL : Service.ACKNOWLEDGES;
  }

  /** Adds the fields of a fitness report; all that 0.8.0 reads keep their meaning. */
  public static DocWriter write(FitnessReport report, DocWriter reply) {
    reply
        .put("storeDamaged", report.store().isDamaged())
        .put("storeBytes", report.store().bytes())
        .put("logDamaged", report.log().isDamaged())
        .put("owes", report.log().mayLackAcknowledged())
        .put("stuck", report.service() == Service.STUCK)
        .put("service", report.service().name())
        .put("announced", report.announced())
        .putTexts("odd", report.divergent())
        .putTexts("unreachable", report.unreachable());
    OpTimeField.put(reply, "storeAt", report.store().at());
    return OpTimeField.put(reply, "intactFrom", report.log().intactFrom());
  }

  /**
   * Reads the fitness report of another member.
   *
   * @param seen its state in its last heartbeat, for what earlier releases do not tell
   */
  static FitnessReport read(Doc reply, MemberState seen) {
    Value bytes = reply.get("storeBytes");
    return new FitnessReport(
        new FitnessReport.Store(
            isSet(reply, "storeDamaged"),
            opTime(reply, "storeAt"),
            bytes.isNumber() ? Numbers.toLong(bytes) : FitnessReport.Store.UNKNOWN),
        new FitnessReport.Log(
            isSet(reply, "logDamaged"),
            opTime(reply, "intactFrom"),
            isSet(reply, "owes") || (!reply.has("service") && !seen.isReadable())),
        service(reply, seen),
        isSet(reply, "announced"),
        hosts(reply, "odd"),
        hosts(reply, "unreachable"));
  }

  private static List<String> hosts(Doc reply, String name) {
    return reply.get(name).isArray() ? reply.get(name).doc().values(Value::string) : List.of();
  }

  private static Service service(Doc reply, MemberState seen) {
    for (Service each : Service.values()) {
      if (reply.get("service").sameBytes(Value.of(each.name()))) {
        return each;
      }
    }
    if (!seen.isReadable()) {
      return Service.NONE;
    }
    return isSet(reply, "stuck") ? Service.STUCK : Service.FULL;
  }

  private static boolean isSet(Doc reply, String name) {
    return reply.get(name).sameBytes(Value.TRUE);
  }

  private static OpTime opTime(Doc reply, String name) {
    return Objects.requireNonNullElse(OpTimeField.read(reply.get(name)), OpTime.NULL);
  }
}
