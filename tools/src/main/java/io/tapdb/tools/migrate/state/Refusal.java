// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.backup.HumanReadable;

/**
 * Something that does not follow on the way back, while all else does.
 *
 * @param namespace of its collection
 * @param since for documents, the timestamp of the origin up to which they are complete; else 0
 */
public record Refusal(Subject subject, String namespace, String reason, long since) {
  /** What was refused. */
  public enum Kind {
    DOCUMENTS,
    OPTIONS,
    INDEX,
    SEARCH,
    USERS
  }

  /**
   * What a refusal is about.
   *
   * @param key of the collection at the origin; empty for users
   * @param index empty for other kinds
   */
  public record Subject(Kind kind, String key, String index) {
    public static final Subject USERS = new Subject(Kind.USERS, "", "");

    /** The documents of a collection, or a view as a whole. */
    public static Subject documents(String key) {
      return new Subject(Kind.DOCUMENTS, key, "");
    }
  }

  static Refusal of(Doc stored) {
    return new Refusal(
        new Subject(Kind.valueOf(text(stored, "kind")), text(stored, "key"), text(stored, "index")),
        text(stored, "ns"),
        text(stored, "reason"),
        number(stored, "since"));
  }

  Doc toDoc() {
    return doc(
        "kind",
        subject.kind().name(),
        "key",
        subject.key(),
        "index",
        subject.index(),
        "ns",
        namespace,
        "reason",
        reason,
        "since",
        Value.timestamp(since));
  }

  /** What the target lacks, and why. */
  public String describe() {
    String lack =
        switch (subject.kind()) {
          case DOCUMENTS ->
              since == 0
                  ? " is missing or incomplete"
                  : " lacks changes since " + HumanReadable.time((since >>> 32) * 1000);
          case OPTIONS -> " lacks a change of its definition";
          case INDEX -> " lacks the index " + subject.index();
          case SEARCH -> " lacks a change of its search indexes";
          case USERS -> " lacks changes of users or roles";
        };
    return namespace + lack + ": " + reason;
  }

  /**
   * The same with what to do. It never suggests leaving a collection out, which loses documents.
   */
  public String advise() {
    String otherwise =
        switch (subject.kind()) {
          case DOCUMENTS, OPTIONS, SEARCH -> "";
          case INDEX -> " or add --exclude '" + namespace + ".$" + subject.index() + "'";
          case USERS -> " or add --no-users";
        };
    return describe()
        + ". This holds nothing else up, but finish fails until you remove the cause"
        + otherwise;
  }
}
