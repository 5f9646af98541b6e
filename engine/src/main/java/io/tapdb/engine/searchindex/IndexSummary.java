// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.SearchTrace;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of one search index on this member.
 *
 * @param versions at least one, newest first
 */
public record IndexSummary(Namespace collection, List<VersionStatus> versions) {
  /** Its states, from the best to the worst. */
  public enum State {
    READY,
    /** It answers while its replacement is built. */
    UPDATING,
    /** It does not answer yet. */
    BUILDING,
    /** Its files cannot be written, though it may still answer. */
    FAILING
  }

  public VersionStatus newest() {
    return versions.getFirst();
  }

  /** The version that answers searches, or the newest if none does. */
  public VersionStatus serving() {
    return versions.stream().filter(VersionStatus::queryable).findFirst().orElse(newest());
  }

  /** Why the files of one of its versions cannot be written. */
  Optional<String> failure() {
    return versions.stream().map(VersionStatus::failure).filter(Objects::nonNull).findFirst();
  }

  State state() {
    if (failure().isPresent()) {
      return State.FAILING;
    }
    if (newest().queryable()) {
      return State.READY;
    }
    return serving().queryable() ? State.UPDATING : State.BUILDING;
  }

  long diskBytes() {
    return versions.stream().mapToLong(VersionStatus::diskBytes).sum();
  }

  long lagSeconds() {
    return versions.stream().mapToLong(VersionStatus::lagSeconds).max().orElseThrow();
  }

  boolean hasLowRecall() {
    Recall recall = serving().recall();
    return recall != null && recall.isLow();
  }

  /** Its row in {@code serverStatus}. */
  Doc row() {
    Recall recall = serving().recall();
    return new DocWriter()
        .put("ns", collection.toString())
        .put("name", newest().index().name())
        .put("type", newest().index().type())
        .put("state", state().name())
        .put("message", failure().map(SearchTrace::shortened).map(Value::of).orElse(Value.MISSING))
        .put("progress", newest().queryable() ? 1 : newest().progress())
        .put("diskBytes", diskBytes())
        .put("segments", serving().segments())
        .put("lagSeconds", lagSeconds())
        .put("recall", recall == null ? Value.MISSING : Value.of(recall.value()))
        .put("recallIsLow", hasLowRecall() ? Value.TRUE : Value.MISSING)
        .put("incompleteDocuments", serving().leftOut().documents())
        .build();
  }
}
