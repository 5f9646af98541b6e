// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.StoredData;
import io.tapdb.oplog.LogReport;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.SyncMarker;

/** The overview as a document, for scripts. */
final class JsonReport {
  private final DirectoryFacts facts;
  private final DocWriter out = new DocWriter(4096);

  private JsonReport(DirectoryFacts facts) {
    this.facts = facts;
  }

  static Doc of(DirectoryFacts facts) {
    return new JsonReport(facts).write();
  }

  private Doc write() {
    out.put("folder", facts.directory()).put("damaged", facts.isDamaged());
    if (facts.format() != null) {
      out.open("format")
          .put("format", facts.format().format())
          .put("storageEngine", facts.format().engine())
          .put("featureLevel", facts.format().level())
          .put("featureLevelOfData", facts.format().dataLevel())
          .close();
    }
    member();
    store();
    oplog();
    damage();
    facts.scrubs().write(out.open("scrub")).close();
    out.open("diskUse");
    facts.diskUse().forEach(out::put);
    return out.close().build();
  }

  private void member() {
    DirectoryFacts.MemberFacts member = facts.member();
    out.open("vote")
        .put("term", member.vote().term())
        .put("candidateIndex", member.vote().candidateIndex())
        .close();
    if (member.config() != null) {
      out.put("config", member.config()).put("memberIndex", member.place());
    }
    out.put("rollbacks", member.rollbacks());
    SyncMarker sync = member.sync();
    if (sync != null) {
      out.open("initialSync").put("syncSource", sync.source());
      opTime("copiedAt", sync.from());
      opTime("votesFrom", sync.until());
      out.close();
    }
  }

  private void store() {
    StoredData stored = facts.stored();
    if (stored == null) {
      return;
    }
    out.open("stableStore");
    opTime("upTo", stored.upTo());
    out.openArray("collections");
    for (StoredData.StoredCollection each : stored.collections()) {
      out.addOpen()
          .put("ns", each.namespace())
          .put("uuid", each.uuid().toString())
          .put("documents", each.documents())
          .put("bytes", each.bytes())
          .put("indexes", each.indexes())
          .putTexts("searchIndexes", each.searchIndexes())
          .close();
    }
    out.close();
    if (!stored.views().isEmpty()) {
      out.openArray("views");
      stored
          .views()
          .forEach(
              each ->
                  out.addOpen().put("ns", each.namespace()).put("viewOn", each.viewOn()).close());
      out.close();
    }
    out.close();
  }

  private void oplog() {
    LogReport log = facts.log();
    out.open("oplog");
    opTime("last", log.last());
    text("torn", log.torn());
    text("refusal", log.refusal());
    out.openArray("segments");
    for (LogReport.SegmentFacts segment : log.segments()) {
      out.addOpen().put("file", segment.file()).put("bytes", segment.bytes());
      opTime("first", segment.first());
      opTime("last", segment.last());
      if (segment.wasRead()) {
        out.put("entries", segment.entries());
      }
      out.close();
    }
    out.close().close();
  }

  private void damage() {
    out.openArray("damage");
    for (DirectoryFacts.Problem problem : facts.problems()) {
      out.addOpen().put("file", problem.file()).put("what", problem.what()).close();
    }
    for (LogReport.Damage damage : facts.log().damage()) {
      out.addOpen()
          .put("file", "oplog/" + damage.file())
          .put("offset", damage.offset())
          .put("what", damage.what());
      opTime("after", damage.after());
      opTime("next", damage.next());
      out.close();
    }
    out.close();
  }

  private void text(String name, String text) {
    if (text != null) {
      out.put(name, text);
    }
  }

  /** Writes an optime in MongoDB's form; a null optime is omitted. */
  private void opTime(String name, OpTime opTime) {
    if (!opTime.equals(OpTime.NULL)) {
      out.open(name).putTimestamp("ts", opTime.timestamp()).put("t", opTime.term()).close();
    }
  }
}
