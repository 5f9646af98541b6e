// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.run;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.link.LinkCounts;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkState;
import io.tapdb.replica.peer.Line;

/**
 * A link as this member knows it. Only the member that runs it knows more than its row.
 *
 * @param state that of the row, unless the link could not record that it stopped, or the row is
 *     from another set
 * @param failure the task that fails or has stopped the link; null if there is none
 * @param waitsFor what else keeps it from getting on; empty if nothing does
 * @param lag null if it is unknown
 * @param line from an origin in another set; null if it is unknown
 * @param lastSeenMillis when the origin last answered; 0 if it has not
 * @param history null unless this member runs the link
 */
public record LinkStatus(
    LinkDefinition definition,
    LinkRow row,
    LinkState state,
    LinkFailure failure,
    String waitsFor,
    LinkLag lag,
    Line line,
    long lastSeenMillis,
    TaskHistory history) {

  /** What the row alone says, in the set with that id. */
  static LinkStatus of(LinkDefinition definition, LinkRow row, String setId) {
    boolean isForeign = LinkNotes.isForeign(row, setId);
    return new LinkStatus(
        definition,
        row,
        isForeign ? LinkState.DISABLED : row.state(),
        LinkNotes.failure(row),
        isForeign
            ? "it was restored from another set; "
                + definition.label().startCommand()
                + " lets it go on here"
            : "",
        null,
        null,
        0,
        null);
  }

  public LinkLabel label() {
    return definition.label();
  }

  /** The failure or what it waits for; empty if all is well. */
  public String error() {
    return failure == null ? waitsFor : failure.text();
  }

  /** Writes the fields by which reports, {@code collStats} and {@code serverStatus} show it. */
  public void write(DocWriter into, long nowMillis) {
    LinkLabel label = label();
    LinkCounts counts = row.counts();
    into.put("kind", label.kind())
        .put("target", label.target())
        .put("origin", label.origin())
        .put("filter", label.filter().isEmpty() ? Value.MISSING : Value.of(label.filter()))
        .put("state", state.name())
        .put("phase", phase())
        .put("lag", lag == null ? Value.NULL : Value.of(lag.documents()))
        .put("lagSeconds", lag == null ? Value.NULL : Value.of(lag.seconds()));
    if (lag != null && lag.copiedPercent() >= 0) {
      into.put("copied", lag.copiedPercent());
    }
    long active = counts.lastMillis();
    into.put("activeMillis", active == 0 ? Value.NULL : Value.of(Math.max(0, nowMillis - active)))
        .put("lastSeen", active == 0 ? Value.NULL : Value.date(active))
        .put("lastContact", lastSeenMillis == 0 ? Value.NULL : Value.date(lastSeenMillis))
        .put("error", error())
        .put("failedTask", failure == null ? Value.MISSING : Value.of(failure.change().encode()))
        .put("tasks", row.task())
        .put("documents", counts.documents())
        .put("bytes", counts.bytes())
        .put("missed", counts.missed())
        .put("differed", counts.differed())
        .put("failures", history == null ? 0L : history.failures());
    writeLine(into);
    definition.describe(into);
  }

  /** Writes the line from the origin, if it is known. */
  public void writeLine(DocWriter into) {
    if (line != null) {
      into.put("line", line.toDoc());
    }
  }

  /** Writes the changes that were skipped. */
  public void writeSkipped(DocWriter into) {
    into.openArray("skipped");
    row.skipped().forEach(change -> into.add(change.encode()));
    into.close();
  }

  private String phase() {
    if (!row.position().isCopying()) {
      return "following";
    }
    return row.comparing() ? "comparing" : "copying";
  }
}
