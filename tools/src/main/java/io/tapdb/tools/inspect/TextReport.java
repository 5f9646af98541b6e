// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.Printable;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.StoredData;
import io.tapdb.oplog.LogReport;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.ScrubPass;
import io.tapdb.replica.data.SyncMarker;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.config.StoredFormat;
import java.time.Instant;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The overview for people. */
final class TextReport {
  private static final int MANY = 40;
  private static final int SHOWN_AT_ENDS = 5;

  private final DirectoryFacts facts;
  private final Formatter out = new Formatter(Locale.ROOT);

  private TextReport(DirectoryFacts facts) {
    this.facts = facts;
  }

  static String of(DirectoryFacts facts) {
    return new TextReport(facts).write();
  }

  private String write() {
    row("folder", facts.directory());
    row("state", state());
    format();
    member();
    row("stable store", stableStore());
    oplog();
    lastScrub();
    row(
        "disk use",
        facts.diskUse().entrySet().stream()
            .map(part -> part.getKey() + " " + size(part.getValue()))
            .collect(Collectors.joining(", ")));
    damage();
    segments();
    collections();
    return out.toString().stripTrailing();
  }

  private void row(String name, String text) {
    out.format("%-14s%s%n", name, Printable.line(text));
  }

  private String state() {
    if (!facts.isDamaged()) {
      boolean all =
          facts.storesRead()
              && facts.log().segments().stream().allMatch(LogReport.SegmentFacts::wasRead);
      return all ? "whole" : "whole as far as was read; --verify reads everything";
    }
    return facts.log().refusal() == null
        ? "DAMAGED, see below"
        : "DAMAGED, see below; a node takes no writes with this oplog";
  }

  private void lastScrub() {
    ScrubPass last = facts.scrubs().last();
    if (last != null) {
      String found =
          last.damaged().stream().map(ScrubPass.FileName::name).collect(Collectors.joining(", "));
      row(
          "last scrub",
          "ended "
              + Instant.ofEpochSecond(last.endedMillis() / 1000)
              + (found.isEmpty() ? ", and found no damage" : ", and found damage in " + found));
    }
  }

  private String stableStore() {
    if (facts.stored() != null) {
      return "up to " + at(facts.stored().upTo());
    }
    boolean forgets =
        facts.format() != null && ServerOptions.MEMORY.equals(facts.format().engine());
    return forgets ? "none: the memory engine keeps nothing on disk" : "cannot be read";
  }

  private void format() {
    StoredFormat format = facts.format();
    if (format != null) {
      String readers = format.format().contains("(") ? "" : " (" + FeatureLevel.versions(0) + ")";
      row("format", format.format() + readers + ", storage engine " + format.engine());
      row("feature level", format.level() + " (data: " + format.dataLevel() + ")");
    }
  }

  private void member() {
    DirectoryFacts.MemberFacts member = facts.member();
    Doc config = member.config();
    List<Doc> members = config == null ? List.of() : members(config);
    if (config == null) {
      row("replica set", "none");
    } else {
      Value settings = config.get("settings");
      Value id = settings.isDocument() ? settings.doc().get("replicaSetId") : Value.MISSING;
      row(
          "replica set",
          word(config.get("_id"))
              + (id.isMissing() ? "" : " (" + id.objectId() + ")")
              + ", configuration version "
              + word(config.get("version"))
              + ", term "
              + word(config.get("term")));
      row("members", members.stream().map(TextReport::host).collect(Collectors.joining(", ")));
      row("this member", hostAt(members, member.place()));
    }
    if (member.vote().term() >= 0) {
      int candidate = member.vote().candidateIndex();
      row("last vote", "term " + member.vote().term() + ", for " + hostAt(members, candidate));
    }
    if (member.rollbacks() > 0) {
      row("rollbacks", "" + member.rollbacks());
    }
    if (member.sync() != null) {
      row("initial sync", sync(member.sync()));
    }
  }

  private static String sync(SyncMarker sync) {
    if (sync.from().equals(OpTime.NULL)) {
      return "unfinished: copying from " + sync.source() + "; the next start resumes it";
    }
    String copied = "copied from " + sync.source() + " at " + at(sync.from());
    return sync.until().equals(OpTime.NULL)
        ? copied
        : copied + "; complete when the oplog has been replicated to " + at(sync.until());
  }

  private static List<Doc> members(Doc config) {
    Value members = config.get("members");
    return members.isArray() ? members.doc().documents() : List.of();
  }

  private static String host(Doc member) {
    return word(member.get("host"));
  }

  private static String hostAt(List<Doc> members, int place) {
    return place >= 0 && place < members.size()
        ? host(members.get(place)) + " (_id " + word(members.get(place).get("_id")) + ")"
        : "not known";
  }

  private static String word(Value value) {
    return value.isString() ? value.string() : Json.write(value);
  }

  private void oplog() {
    LogReport log = facts.log();
    if (log.segments().isEmpty()) {
      row("oplog", "empty");
      return;
    }
    row("oplog", "from " + at(log.segments().getFirst().first()) + " to " + at(log.last()));
    if (log.torn() != null) {
      row("", log.torn());
    }
  }

  private void damage() {
    if (!facts.isDamaged()) {
      return;
    }
    out.format("%nDamage:%n");
    for (DirectoryFacts.Problem problem : facts.problems()) {
      out.format("  %s: %s%n", problem.file(), Printable.line(problem.what()));
    }
    for (LogReport.Damage damage : facts.log().damage()) {
      out.format("  oplog/%s, byte %d: %s%n", damage.file(), damage.offset(), damage.what());
      if (!damage.after().equals(OpTime.NULL)) {
        out.format("    last entry before it:  %s%n", at(damage.after()));
      }
      if (!damage.next().equals(OpTime.NULL)) {
        out.format("    first entry after it:  %s%n", at(damage.next()));
      }
    }
  }

  private void segments() {
    List<LogReport.SegmentFacts> segments = facts.log().segments();
    if (segments.isEmpty()) {
      return;
    }
    out.format("%n%-22s%10s  %-24s%-24s%10s%n", "segment", "size", "first", "last", "entries");
    int left = segments.size() > MANY ? segments.size() - 2 * SHOWN_AT_ENDS : 0;
    for (int i = 0; i < segments.size(); i++) {
      if (left > 0 && i == SHOWN_AT_ENDS) {
        out.format("… %d more, see --json …%n", left);
        i += left;
      }
      LogReport.SegmentFacts each = segments.get(i);
      out.format(
          "%-22s%10s  %-24s%-24s%10s%n",
          each.file(),
          size(each.bytes()),
          brief(each.first()),
          brief(each.last()),
          each.wasRead() ? "" + each.entries() : "not read");
    }
  }

  private void collections() {
    StoredData stored = facts.stored();
    if (stored == null || stored.collections().isEmpty()) {
      return;
    }
    out.format(
        "%n%-46s%12s%12s%10s%n", "collection (stable store)", "documents", "size", "indexes");
    for (StoredData.StoredCollection each : stored.collections()) {
      out.format(
          "%-46s%12d%12s%10d%n",
          name(each.namespace()), each.documents(), size(each.bytes()), each.indexes());
      each.searchIndexes().forEach(index -> out.format("  search index %s%n", name(index)));
    }
    for (StoredData.StoredView each : stored.views()) {
      out.format("%-46s  view on %s%n", name(each.namespace()), name(each.viewOn()));
    }
  }

  private static String name(Object name) {
    return Printable.line(name.toString());
  }

  private static String brief(OpTime opTime) {
    return opTime.equals(OpTime.NULL) ? "-" : Position.text(opTime.timestamp());
  }

  private static String at(OpTime opTime) {
    return opTime.equals(OpTime.NULL)
        ? "the beginning"
        : brief(opTime)
            + " (term "
            + opTime.term()
            + ", "
            + Instant.ofEpochSecond(opTime.seconds())
            + ")";
  }

  /** Scripts read these units and decimals, which differ from those of the other tools. */
  static String size(long bytes) {
    if (bytes < 1 << 10) {
      return bytes + " B";
    }
    double mega = bytes / (double) (1 << 20);
    return mega < 1
        ? String.format(Locale.ROOT, "%.1f KB", bytes / 1024.0)
        : mega < 1024
            ? String.format(Locale.ROOT, "%.1f MB", mega)
            : String.format(Locale.ROOT, "%.1f GB", mega / 1024);
  }
}
