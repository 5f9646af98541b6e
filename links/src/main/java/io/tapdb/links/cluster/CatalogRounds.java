// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.cluster;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.DatabaseRole;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.cluster.CatalogReconciler;
import io.tapdb.engine.cluster.LinkSteps;
import io.tapdb.engine.cluster.OriginCatalog;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.links.feed.FeedMessage;
import io.tapdb.links.run.LinkNotes;
import io.tapdb.links.run.Next;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Decides when a replica asks for the origin's catalog, and takes the steps of the {@link
 * CatalogReconciler} while the link stands at the entry of that catalog.
 *
 * <p>The catalog is wanted when a link begins on a member, when a user starts it, when an entry of
 * the origin brings unknown collections, and when roles have changed and nothing is left to copy.
 * Nothing of this is stored: the next primary asks in any case.
 */
final class CatalogRounds {
  /** In the notes of the row: how often a user has started the link. */
  private static final String STARTS = "starts";

  private final NodeData data;
  private final Membership member;
  private final OwnBuilds builds;
  private final DisplacedDocuments displaced;
  private final ReplicaLevel authors;
  private final ReplicaLevel search;
  private final ReplicaLevel dictionaries;
  private boolean wanted = true;

  /** Whether a request for it has been made since it became wanted. */
  private boolean asked;

  private Run run;
  private long alignedRoles;
  private Pending pending;
  private volatile List<DatabaseRole> offers = List.of();

  /** Tells one uninterrupted run of the link from the next. */
  private record Run(long term, long starts) {}

  /** A catalog that is being aligned with. */
  private record Pending(OriginCatalog origin, OpTime at, Saving saving) {}

  CatalogRounds(
      NodeData data,
      Membership member,
      OwnBuilds builds,
      DisplacedDocuments displaced,
      ReplicaLevels levels) {
    this.data = data;
    this.member = member;
    this.builds = builds;
    this.displaced = displaced;
    this.authors = levels.ofAuthors(this::startOver);
    this.search = levels.ofSearchIndexes(this::startOver);
    this.dictionaries = levels.ofDictionaries(this::startOver);
  }

  ReplicaLevel authors() {
    return authors;
  }

  /** Tries again to get the levels that a member has lacked. */
  void catchUpLevels() {
    List.of(authors, search, dictionaries).forEach(ReplicaLevel::catchUp);
  }

  boolean canStore(SearchIndexEntry index) {
    return levelOf(index).canBeStored();
  }

  private ReplicaLevel levelOf(SearchIndexEntry index) {
    return CopiedSearchIndexes.hasDictionaries(index) ? dictionaries : search;
  }

  /** Raises the levels for the definitions that come next, as far as the members have them. */
  Next prepareLevels(boolean hasAuthors, List<SearchIndexEntry> searchIndexes) {
    Next first = hasAuthors ? authors.prepare() : Next.PROCEED;
    for (SearchIndexEntry index : searchIndexes) {
      first = first instanceof Next.Proceed ? levelOf(index).prepare() : first;
    }
    return first;
  }

  private OriginCatalog storable(OriginCatalog all) {
    OriginCatalog origin = authors.canBeStored() ? all : all.unsigned();
    return origin.keepingSearchIndexes(this::canStore);
  }

  /** A reconciliation that is in progress does not count. */
  private synchronized void startOver() {
    run = null;
    want();
  }

  /** The row with which the link looks at the origin's catalog again. */
  static LinkRow restarted(LinkRow row) {
    return LinkNotes.with(row, STARTS, Value.of(starts(row) + 1));
  }

  private static long starts(LinkRow row) {
    return row.notes().has(STARTS) ? row.notes().get(STARTS).int64() : 0;
  }

  /** The databases in the last catalog of the origin. */
  List<DatabaseRole> offers() {
    return offers;
  }

  synchronized void want() {
    asked &= wanted;
    wanted = true;
  }

  /** Whether the next request has to ask for the catalog. */
  synchronized boolean isWanted() {
    asked = wanted;
    return wanted;
  }

  /** The next step of a reconciliation; {@link Next#PROCEED} if there is none. */
  Next beforeAsking(LinkRow row) {
    Pending current = current(row);
    if (current == null) {
      return Next.PROCEED;
    }
    Next first = prepareLevels(current.origin().isSigned(), current.origin().searchIndexes());
    if (!(first instanceof Next.Proceed)) {
      return first;
    }
    OriginCatalog origin = storable(current.origin());
    try (ReadView readView = data.engine().links().readView(row.id(), ReadAt.NEWEST)) {
      Set<UUID> saved = current.saving().saved();
      CatalogReconciler.Next next = LinkSteps.nextOfReconciliation(readView, origin, saved);
      return switch (next) {
        case CatalogReconciler.More more -> new Next.Write(LinkSteps.align(row, origin, saved));
        case CatalogReconciler.Build build -> builds.await(build.indexes(), Next.Fail::new);
        case CatalogReconciler.Save save -> current.saving().step(readView, save.collection());
        case CatalogReconciler.Done done -> end(row, readView.catalog());
      };
    }
  }

  private synchronized Pending current(LinkRow row) {
    Run now = new Run(member.view().term(), starts(row));
    boolean hasMoved = pending != null && !pending.at().equals(row.position().at());
    if (!now.equals(run) || hasMoved || row.position().at().equals(OpTime.NULL)) {
      run = now;
      pending = null;
      want();
    }
    if (pending == null) {
      noteRoles();
    }
    return pending;
  }

  private void noteRoles() {
    Catalog catalog = data.engine().databases().catalog();
    if (catalog.cluster().version() != alignedRoles && CopyOrder.first(catalog) == null) {
      want();
    }
  }

  private synchronized Next end(LinkRow row, Catalog catalog) {
    if (CopyOrder.comparesAll(row) && CopyOrder.first(catalog) == null) {
      return new Next.Write(LinkSteps.replace(row, CopyOrder.compared(row)));
    }
    pending = null;
    wanted = false;
    // the indexes of collections that are still to be copied need another look
    alignedRoles = CopyOrder.first(catalog) == null ? catalog.cluster().version() : -1;
    return Next.PROCEED;
  }

  /** Takes the catalog of a round that is applied; returns whether the link must begin again. */
  synchronized boolean afterRound(LinkRow row, FeedMessage round) {
    Doc origin = ReplicaGate.catalogIn(round);
    if (origin != null && row.position().at().equals(round.position().after())) {
      OriginCatalog read =
          OriginCatalog.decode(origin.detached(), data.engine().catalogChanges().stored());
      offers = read.databases();
      pending = new Pending(read, row.position().at(), new Saving(displaced));
      return true;
    }
    noteRoles();
    // a request that was sent ahead without it could wait a second for entries
    return wanted && !asked;
  }
}
