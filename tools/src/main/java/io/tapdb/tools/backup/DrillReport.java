// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.RecordedCollections;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.ArrayList;
import java.util.List;

/** What the steps of a {@link Drill} have found, as lines for people and as JSON for scripts. */
final class DrillReport {
  private final DocWriter fields = new DocWriter();
  private final List<String> lines = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private long restoreNanos;
  private long startNanos;

  void planned(RestorePlan plan) {
    fields.put("backup", plan.backup().name()).put("asOf", HumanReadable.time(plan.millis()));
    fields.put("backupBytes", plan.backup().bytes()).put("oplogBytes", plan.followedBytes());
    problems.addAll(plan.passedOver());
    warnings.addAll(plan.doubts());
  }

  void compared(RecordedCollections.Comparison comparison) {
    fields.put("compared", comparison.compared());
    lines.add(
        "Compared "
            + HumanReadable.count(
                comparison.compared(), "collection or view", "collections and views")
            + " with what the backup recorded: "
            + (comparison.differences().isEmpty()
                ? "equal"
                : HumanReadable.count(comparison.differences().size(), "difference")));
    if (comparison.uncounted() > 0) {
      lines.add(
          "The backup has no exact count of "
              + comparison.uncounted()
              + " of them, which are in memory or were new");
    }
    if (comparison.unlisted() > 0) {
      warnings.add(
          "the backup has no record of "
              + HumanReadable.count(comparison.unlisted(), "collection")
              + ", which can only be validated");
    }
    if (comparison.isExact()) {
      problems.addAll(comparison.differences());
    } else if (!comparison.differences().isEmpty()) {
      warnings.addAll(comparison.differences());
      warnings.add(
          "this backup's record is only of about its moment, as in all before version 0.8.0, so"
              + " writes during the backup explain small differences");
    }
  }

  void restored(BackupManifest.Content content, long nanos) {
    restoreNanos = nanos;
    fields.put("collections", content.collections()).put("documents", content.documents());
    fields.put("bytes", content.bytes()).put("restoreSeconds", seconds(nanos));
    lines.addFirst(
        ("Restored " + HumanReadable.count(content.collections(), "collection"))
            + (" with " + HumanReadable.count(content.documents(), "document"))
            + (", " + HumanReadable.bytes(content.bytes()) + " uncompressed"));
  }

  void validated(List<String> errors, long nodeStartNanos, long nanos) {
    startNanos = nodeStartNanos;
    problems.addAll(errors);
    fields.put("startSeconds", seconds(nodeStartNanos)).put("validateSeconds", seconds(nanos));
    lines.add(
        ("Validated all collections in " + HumanReadable.seconds(nanos) + ": ")
            + (errors.isEmpty() ? "no damage" : HumanReadable.count(errors.size(), "problem")));
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  void failed(String problem) {
    problems.add(problem);
  }

  private static double seconds(long nanos) {
    return Math.round(nanos / 1e6) / 1e3;
  }

  boolean hasPassed() {
    return problems.isEmpty();
  }

  void print(Terminal terminal) {
    lines.forEach(terminal::say);
    warnings.forEach(terminal::warn);
    problems.forEach(terminal::warn);
    terminal.say(
        hasPassed()
            ? ("The drill has passed. A real restore takes " + HumanReadable.seconds(restoreNanos))
                + (" on this machine, and a node then opens the data in "
                    + HumanReadable.seconds(startNanos))
            : "The drill has FAILED, with " + HumanReadable.count(problems.size(), "problem"));
  }

  /** The fields of steps that were not reached are missing. */
  Doc toDoc() {
    DocWriter all = new DocWriter().put("ok", hasPassed()).copyAll(fields.build());
    return all.putTexts("warnings", warnings).putTexts("problems", problems).build();
  }
}
