// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import static io.tapdb.engine.catalog.DatabaseRole.Kind.CARRIED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.HELD;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.OWN;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.Handover;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Turns the replication of a database on or off, which depends on the role that it has.
 *
 * @param database null to take over all databases that belong to another cluster
 * @param follow whether the database is to follow the origin, at the cost of its own writes
 * @param generation the lowest one that it then follows; 0 for the one that it has followed
 * @param sides what the parameters make of this set
 * @param lineage for a database that is offered for the first time
 */
public record RoleSwitch(
    String database, boolean enabled, boolean follow, long generation, Sides sides, UUID lineage)
    implements WriteTask<RoleSwitch.Outcome> {

  /** Whether a set takes replicas, and whether it has an origin. It can be both. */
  public record Sides(boolean origin, boolean replica) {
    /** The parameter of an origin. */
    public static final String OF_ORIGIN = "clusterReplicationSlaveNum";

    /** The parameter of a replica. */
    public static final String OF_REPLICA = "clusterReplicationMasterCtl";

    /** The error of a command that needs that parameter. */
    public static TapdbException notEnabled(String parameter) {
      return new TapdbException(
          ErrorCode.NO_REPLICATION_ENABLED, "Replication is not enabled; set " + parameter);
    }

    /**
     * Checks that the set is on one side at least.
     *
     * @throws TapdbException if it is on none
     */
    public void requireAny() {
      if (!origin && !replica) {
        throw notEnabled(OF_ORIGIN + " on the origin, or " + OF_REPLICA + " on a replica");
      }
    }
  }

  /**
   * What was taken over.
   *
   * @param takenOver the roles that the databases had
   * @param incomplete their collections that had not been copied or compared to the end
   * @param link the row of the link at that moment; null if it has none
   */
  public record Outcome(List<DatabaseRole> takenOver, List<Namespace> incomplete, LinkRow link) {}

  /** Makes the replicas of this set wait, or lets them go on. */
  public static WriteTask<Boolean> pause(boolean pause) {
    return view -> {
      PlanBuilder plan = new PlanBuilder(view);
      boolean changes = view.catalog().cluster().isPaused() != pause;
      if (changes) {
        DefinitionSteps.changeRoles(plan, new RoleChange().pause(pause));
      }
      return new Planned<>(plan.build(), changes);
    };
  }

  @Override
  public Planned<Outcome> plan(ReadView view) {
    Catalog catalog = view.catalog();
    List<DatabaseRole> takenOver =
        catalog.cluster().all().stream()
            .filter(role -> !enabled && role.isReadOnly())
            .filter(role -> database == null || role.database().equals(database))
            .toList();
    RoleChange change = new RoleChange();
    List<Namespace> incomplete = new ArrayList<>();
    LinkRow link = LinkRows.read(view.snapshot(), LinkSteps.LINK);
    takenOver.forEach(
        role -> takeOver(catalog, role, handover(view, role, link), change, incomplete));
    if (takenOver.isEmpty()) {
      changeOwn(catalog, change);
    }
    PlanBuilder plan = new PlanBuilder(view);
    DefinitionSteps.changeRoles(plan, change);
    if (link != null && !takenOver.isEmpty()) {
      // no task can come between the position that is reported and the takeover
      plan.advance(LinkMark.between(link, link));
    }
    return new Planned<>(plan.build(), new Outcome(takenOver, incomplete, link));
  }

  /** Null unless the database is the origin's as of the position of the link. */
  private static Handover handover(ReadView view, DatabaseRole role, LinkRow link) {
    Catalog catalog = view.catalog();
    boolean isExact =
        link != null
            && !link.position().at().equals(OpTime.NULL)
            && role.kind() == DatabaseRole.Kind.FOLLOWED
            && link.skipped().stream()
                .noneMatch(change -> change.namespace().startsWith(role.database() + "."))
            && catalog.inDatabase(role.database()).stream()
                .noneMatch(each -> catalog.cluster().incomplete().contains(each.uuid()));
    return isExact ? new Handover(view.timestamp(), link.position().at().timestamp(), false) : null;
  }

  /**
   * It works without the parameters, or removing them would leave a database read-only for ever.
   */
  private static void takeOver(
      Catalog catalog,
      DatabaseRole role,
      Handover handover,
      RoleChange change,
      List<Namespace> incomplete) {
    change.set(
        new DatabaseRole(
            role.database(), OWN, role.lineage(), role.generation() + 1, false, handover));
    for (CollectionEntry collection : catalog.inDatabase(role.database())) {
      if (catalog.cluster().incomplete().contains(collection.uuid())) {
        change.copied(collection.uuid());
        incomplete.add(collection.namespace());
      }
    }
  }

  private void changeOwn(Catalog catalog, RoleChange change) {
    sides.requireAny();
    if (database == null) {
      if (!sides.replica()) {
        throw new TapdbException(
            ErrorCode.ILLEGAL_OPERATION,
            "only a replica can take over all databases; on the origin, name one");
      }
    } else if (follow) {
      giveUp(catalog.cluster().of(database), change);
    } else if (enabled) {
      turnOn(catalog.cluster().of(database), change);
    } else {
      turnOff(catalog.cluster().of(database), change);
    }
  }

  private void turnOn(DatabaseRole role, RoleChange change) {
    if (role != null && role.isReadOnly()) {
      throw new TapdbException(
          ErrorCode.ILLEGAL_OPERATION,
          "the database "
              + database
              + " is replicated from another cluster; turn it on there, or first take it over"
              + " with enabled: false");
    }
    if (sides.origin()) {
      if (role == null || role.lineage() == null) {
        change.set(new DatabaseRole(database, CARRIED, lineage, 1, false));
      } else if (role.kind() != CARRIED) {
        change.set(role.as(CARRIED));
      }
    } else if (role == null || role.kind() == CARRIED) {
      throw Sides.notEnabled(Sides.OF_ORIGIN);
    } else if (role.lineage() == null) {
      change.forget(database);
    } else {
      throw Sides.notEnabled(
          Sides.OF_ORIGIN
              + " to offer the database, or add follow: true to give up what was written here");
    }
  }

  /** Takes back a takeover, or makes a replica of a copy of the origin. */
  private void giveUp(DatabaseRole role, RoleChange change) {
    if (!sides.replica()) {
      throw Sides.notEnabled(Sides.OF_REPLICA);
    }
    if (role != null && role.lineage() == null) {
      change.forget(database);
    } else if (role != null && generation > 0) {
      change.set(new DatabaseRole(database, HELD, role.lineage(), generation, true));
    } else if (role != null && !role.isReadOnly()) {
      change.set(
          new DatabaseRole(
              database, HELD, role.lineage(), role.generation() - 1, true, role.handover()));
    }
  }

  private void turnOff(DatabaseRole role, RoleChange change) {
    if (role != null && role.kind() == CARRIED) {
      change.set(role.as(OWN));
    } else if (role == null && sides.replica()) {
      // without a lineage it is never followed
      change.set(new DatabaseRole(database, OWN, null, 0, false));
    }
  }
}
