// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import static io.tapdb.engine.catalog.DatabaseRole.Kind.CARRIED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.FOLLOWED;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.HELD;
import static io.tapdb.engine.catalog.DatabaseRole.Kind.OWN;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.Handover;
import io.tapdb.engine.catalog.RoleChange;
import io.tapdb.engine.catalog.ViewEntry;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Decides which of the databases that an origin offers this set follows. */
final class Offers {
  private final Catalog catalog;
  private final OriginCatalog origin;
  private final Map<String, DatabaseRole> accepted = new LinkedHashMap<>();
  private TapdbException refusal;

  Offers(Catalog catalog, OriginCatalog origin) {
    this.catalog = catalog;
    this.origin = origin;
    for (DatabaseRole offer : origin.databases()) {
      if (accepts(offer, catalog.cluster().of(offer.database()))) {
        accepted.put(offer.database(), offer);
      }
    }
  }

  private boolean accepts(DatabaseRole offer, DatabaseRole own) {
    if (own != null && own.lineage() != null && own.lineage().equals(offer.lineage())) {
      if (own.isReadOnly() && offer.generation() < own.generation()) {
        refuse(outdated(offer, own));
      }
      return own.isReadOnly()
          ? offer.generation() >= own.generation()
          : offer.generation() > own.generation();
    }
    if (own != null && own.kind() == OWN) {
      // a user has kept it, and generations of two lineages say nothing about each other
      return false;
    }
    String obstacle =
        own != null && own.kind() == CARRIED
            ? "this cluster offers a database of that name itself"
            : stranger(offer.database());
    if (obstacle != null) {
      refuse(
          new TapdbException(
              ErrorCode.NAMESPACE_EXISTS,
              "the database "
                  + offer.database()
                  + " cannot be replicated: "
                  + obstacle
                  + "; keep it with setDatabaseForClusterReplication(\""
                  + offer.database()
                  + "\", false)"
                  + (own == null
                      ? ", or drop it here"
                      : "; to replace it, then drop it and turn it on with {follow: true}"),
              about(offer.database())));
    }
    return obstacle == null;
  }

  private void refuse(TapdbException why) {
    refusal = refusal == null ? why : refusal;
  }

  private static TapdbException outdated(DatabaseRole offer, DatabaseRole own) {
    return new TapdbException(
        ErrorCode.ILLEGAL_OPERATION,
        "the origin offers generation "
            + offer.generation()
            + " of the database "
            + offer.database()
            + ", but this cluster has generation "
            + own.generation()
            + " from a later takeover; name the cluster that took over in "
            + RoleSwitch.Sides.OF_REPLICA
            + ", or give up its writes with the command {setClusterReplication: \""
            + offer.database()
            + "\", enabled: true, follow: true, generation: "
            + offer.generation()
            + "}, in the shell setDatabaseForClusterReplication(\""
            + offer.database()
            + "\", true, {follow: true, generation: "
            + offer.generation()
            + "})",
        about(offer.database()));
  }

  /** The details of an error, from which the status of the link takes the database. */
  static Doc about(String database) {
    return new DocWriter().put("dbName", database).build();
  }

  /** Describes something in a database that the origin does not have, or returns null. */
  private String stranger(String database) {
    Set<UUID> known = new HashSet<>();
    origin.collections().forEach(collection -> known.add(collection.uuid()));
    for (CollectionEntry collection : catalog.inDatabase(database)) {
      if (!known.contains(collection.uuid())) {
        return "the collection " + collection.namespace() + " here is not one of the origin";
      }
    }
    Set<Namespace> knownViews = new HashSet<>();
    origin.views().forEach(view -> knownViews.add(view.namespace()));
    for (ViewEntry view : catalog.viewsIn(database)) {
      if (!knownViews.contains(view.namespace())) {
        return "the view " + view.namespace() + " here is not one of the origin";
      }
    }
    return null;
  }

  boolean isAccepted(String database) {
    return accepted.containsKey(database);
  }

  /** Why an offer could not be accepted, or null. */
  TapdbException refusal() {
    return refusal;
  }

  /** Holds the databases that are no longer offered, and those that have to be compared. */
  RoleChange holding() {
    RoleChange change = new RoleChange();
    for (DatabaseRole own : catalog.cluster().all(FOLLOWED)) {
      if (!isAccepted(own.database())) {
        change.set(own.as(HELD));
      }
    }
    for (DatabaseRole offer : accepted.values()) {
      DatabaseRole own = catalog.cluster().of(offer.database());
      if (!continues(own, offer)) {
        boolean hasData = !catalog.inDatabase(offer.database()).isEmpty();
        change.set(
            new DatabaseRole(
                offer.database(),
                HELD,
                offer.lineage(),
                offer.generation(),
                hasData,
                hasData ? lostBy(own, offer) : null));
      }
    }
    return change;
  }

  /** The takeover by which the origin got the database from this cluster; null for any other. */
  private static Handover lostBy(DatabaseRole own, DatabaseRole offer) {
    boolean isSuccessor =
        own != null
            && !own.isReadOnly()
            && Objects.equals(own.lineage(), offer.lineage())
            && own.generation() + 1 == offer.generation();
    return isSuccessor && offer.handover() != null ? offer.handover().mirrored() : null;
  }

  /** Whether all that the database has ever held here came from the one that is offered. */
  private static boolean continues(DatabaseRole own, DatabaseRole offer) {
    return own != null
        && own.isReadOnly()
        && Objects.equals(own.lineage(), offer.lineage())
        && own.generation() == offer.generation();
  }
}
