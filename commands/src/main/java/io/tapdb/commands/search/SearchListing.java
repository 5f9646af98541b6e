// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.search;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.ScatterGather;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.define.SearchIndexChanges;
import io.tapdb.engine.searchindex.VersionStatus;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.SearchSurvey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Lists the search indexes of a collection, with their state on each member. */
public record SearchListing(NodeData data, ScatterGather members) {
  static final String COMMAND = SearchSurvey.COMMAND;
  public static final Set<String> FIELDS = Set.of("name", "id");

  private static final long CALL_MILLIS = 2000;

  /** The words for the state of an index, worst first. */
  private static final List<String> STATES = List.of("FAILED", "PENDING", "BUILDING", "READY");

  /** The rows with the state on this member alone. */
  public List<Doc> here(Namespace namespace, Arguments which) {
    return rows(namespace, which, List.of());
  }

  /**
   * Asks the other members that can be read for their state, and passes on the rows. One that does
   * not answer, or does not have an index yet, is left out.
   *
   * @param then runs as a part of the request, while the data are open
   */
  public void ofSet(
      Invocation invocation, Namespace namespace, Arguments which, Consumer<List<Doc>> then) {
    List<Doc> own = here(namespace, which);
    List<HostPort> others = own.isEmpty() ? List.of() : members.readableMembers();
    if (others.isEmpty()) {
      then.accept(own);
      return;
    }
    Doc question = new DocWriter().put(COMMAND, namespace.toString()).build();
    members.ask(
        invocation,
        others,
        question,
        CALL_MILLIS,
        replies -> then.accept(rows(namespace, which, replies)));
  }

  private List<Doc> rows(Namespace namespace, Arguments which, Collection<Doc> replies) {
    SearchIndexChanges.Choice choice = SearchDefining.choice(which);
    CollectionEntry collection = data.engine().databases().catalog().find(namespace);
    List<Doc> rows = new ArrayList<>();
    for (SearchIndexEntry index :
        collection == null ? List.<SearchIndexEntry>of() : collection.searchIndexes()) {
      Doc own =
          choice == null || index.equals(choice.in(collection)) ? detail(collection, index) : null;
      if (own != null) {
        List<Doc> details = new ArrayList<>(List.of(own));
        replies.stream()
            .map(reply -> reply.get(index.id()))
            .filter(Value::isDocument)
            .forEach(detail -> details.add(detail.doc()));
        rows.add(row(index, details));
      }
    }
    return rows;
  }

  /** What this member tells another: the details of a collection's indexes by their ids. */
  DocWriter details(Namespace namespace) {
    CollectionEntry collection = data.engine().databases().catalog().find(namespace);
    DocWriter reply = new DocWriter();
    for (SearchIndexEntry index :
        collection == null ? List.<SearchIndexEntry>of() : collection.searchIndexes()) {
      Doc detail = detail(collection, index);
      reply.put(index.id(), detail == null ? Value.MISSING : Value.of(detail));
    }
    return reply;
  }

  private static Doc row(SearchIndexEntry index, List<Doc> details) {
    String worst =
        details.stream()
            .map(detail -> detail.get("status").string())
            .min(Comparator.comparingInt(STATES::indexOf))
            .orElseThrow();
    return new DocWriter()
        .put("id", index.id())
        .put("name", index.name())
        .put("type", index.type())
        .put("status", worst)
        .put("queryable", details.stream().allMatch(detail -> detail.get("queryable").bool()))
        .put("latestVersion", index.version())
        .put("latestDefinitionVersion", version(index))
        .put("latestDefinition", index.definition())
        .putDocs("statusDetail", details)
        .build();
  }

  private static Doc version(SearchIndexEntry index) {
    return new DocWriter()
        .put("version", index.version())
        .putDate("createdAt", index.createdMillis())
        .build();
  }

  /** The state of an index on this member; null if it has just been dropped. */
  private Doc detail(CollectionEntry collection, SearchIndexEntry index) {
    List<VersionStatus> versions = data.engine().search().status(collection, index);
    if (versions.isEmpty()) {
      return null;
    }
    VersionStatus newest = versions.getFirst();
    VersionStatus main =
        versions.stream().filter(VersionStatus::queryable).findFirst().orElse(newest);
    return new DocWriter()
        .put("hostname", members.localHost())
        .put("status", newest.status())
        .put("queryable", main.queryable())
        .put("mainIndex", describe(main))
        .put("stagedIndex", main.equals(newest) ? Value.MISSING : Value.of(describe(newest)))
        .build();
  }

  private static Doc describe(VersionStatus version) {
    return new DocWriter()
        .put("status", version.status())
        .put("queryable", version.queryable())
        .put("message", version.failure() == null ? Value.MISSING : Value.of(version.failure()))
        .put("definitionVersion", version(version.index()))
        .put("definition", version.index().definition())
        .put("progress", version.progress())
        .put("lagSeconds", version.lagSeconds())
        .put("documentsSkipped", version.skipped())
        .put("leftOut", version.leftOut().describe())
        .put("diskBytes", version.diskBytes())
        .put("segments", version.segments())
        .put("merging", version.merging())
        .put(
            "recall", version.recall() == null ? Value.MISSING : Value.of(version.recall().toDoc()))
        .build();
  }
}
