// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.bson.Value;

/**
 * A change stream requested by a client.
 *
 * @param scope which changes it is about
 * @param from the place after which it begins
 * @param start what the place is
 * @param form that of the token which names the place; plain if none does
 * @param fullDocument which documents update events have
 * @param before which events have the document before the change
 * @param expanded whether it shows all types of events with all of their fields
 * @param raw whether updates are described as they are logged
 * @param splits whether events that are too large come in fragments
 * @param stages the stages of the client
 */
public record StreamRequest(
    StreamScope scope,
    ResumeToken from,
    Start start,
    TokenForm form,
    FullDocument fullDocument,
    Image before,
    boolean expanded,
    boolean raw,
    boolean splits,
    Value stages) {

  /** What the place of a stream is. */
  public enum Start {
    /** None was named: it begins with what is written after its request arrived. */
    NOW,
    AT_TIME,
    /** An earlier stream has reached it. */
    RESUMED
  }

  /** The same stream from another place, which an earlier one has reached. */
  public StreamRequest resumedAt(ResumeToken place) {
    return new StreamRequest(
        scope, place, Start.RESUMED, form, fullDocument, before, expanded, raw, splits, stages);
  }

  /** The same stream with an earlier place. */
  StreamRequest withFrom(ResumeToken place) {
    return new StreamRequest(
        scope, place, start, form, fullDocument, before, expanded, raw, splits, stages);
  }

  /** Whether events have documents that must be looked up. */
  boolean looksUp() {
    return fullDocument != FullDocument.NONE || before != Image.OFF;
  }

  /** Whether the event of a change has the document before it. */
  boolean needsBefore(Change change) {
    return before != Image.OFF && change.isOfDocument() && !change.type().equals("insert");
  }

  /** Whether the event of a change has a document after it that is not in the oplog. */
  boolean needsAfter(Change change) {
    return fullDocument != FullDocument.NONE && change.type().equals("update");
  }

  /** Whether the oplog must have an entry at the place. */
  boolean needsEntry() {
    return start == Start.RESUMED && from.number() != ResumeToken.ANY_TIME;
  }

  /** Which document the event of an update has. */
  public enum FullDocument {
    NONE,
    /** As it is when the event is read. */
    NEWEST,
    AFTER_IF_AVAILABLE,
    AFTER
  }

  /** Whether events have a stored image of their document. */
  public enum Image {
    OFF,
    IF_AVAILABLE,
    REQUIRED
  }
}
