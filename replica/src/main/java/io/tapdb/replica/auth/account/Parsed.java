// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.engine.write.SystemWrites;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The parsed records of all users, or of all roles. Immutable; changing one costs the logarithm of
 * their number.
 *
 * @param malformed what is wrong with the records that were left out
 * @param byText the others by each text that they are looked up by
 */
record Parsed<T>(
    Kind<T> kind,
    PSortedMap<Long, T> records,
    PSortedMap<Long, Malformed> malformed,
    RecordIndex<T> byText) {

  /**
   * Users or roles.
   *
   * @param parser throws a {@link TapdbException} for a malformed document
   * @param texts what one is looked up by
   */
  record Kind<T>(Namespace collection, Function<Doc, T> parser, Function<T, List<String>> texts) {}

  /** A document that counts as missing. */
  record Malformed(String document, String error) {}

  /** Reads all records. */
  static <T> Parsed<T> of(Kind<T> kind, StoredDocuments stored) {
    AtomicReference<Parsed<T>> all =
        new AtomicReference<>(
            new Parsed<>(kind, TreePMap.empty(), TreePMap.empty(), RecordIndex.empty()));
    stored.forEachRecord(
        kind.collection(), (document, recordId) -> all.set(all.get().plus(recordId, document)));
    return all.get();
  }

  /** Reads again the records that the changes name. */
  Parsed<T> after(List<SystemWrites.Change> changes, StoredDocuments stored) {
    Parsed<T> now = this;
    Set<Long> seen = new HashSet<>();
    for (SystemWrites.Change change : changes) {
      if (change.collection().equals(kind.collection()) && seen.add(change.recordId())) {
        Doc document = stored.record(kind.collection(), change.recordId());
        now = now.minus(change.recordId());
        now = document == null ? now : now.plus(change.recordId(), document);
      }
    }
    return now;
  }

  private Parsed<T> plus(long recordId, Doc document) {
    try {
      T parsed = kind.parser().apply(document);
      return new Parsed<>(
          kind, records.plus(recordId, parsed), malformed, indexed(recordId, parsed, true));
    } catch (TapdbException refused) {
      Malformed left =
          new Malformed(kind.collection() + " " + document.get("_id"), refused.getMessage());
      return new Parsed<>(kind, records, malformed.plus(recordId, left), byText);
    }
  }

  private Parsed<T> minus(long recordId) {
    T old = records.get(recordId);
    return old == null
        ? new Parsed<>(kind, records, malformed.minus(recordId), byText)
        : new Parsed<>(kind, records.minus(recordId), malformed, indexed(recordId, old, false));
  }

  private RecordIndex<T> indexed(long recordId, T parsed, boolean isAdded) {
    RecordIndex<T> index = byText;
    for (String text : kind.texts().apply(parsed)) {
      index = index.with(text, recordId, parsed, isAdded);
    }
    return index;
  }

  boolean isEmpty() {
    return records.isEmpty() && malformed.isEmpty();
  }

  /** The oldest document, malformed or not; empty if there is none. */
  Doc first(StoredDocuments stored) {
    return Stream.of(records.ceilingKey(0L), malformed.ceilingKey(0L))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .map(recordId -> stored.record(kind.collection(), recordId))
        .orElse(Doc.EMPTY);
  }

  /** The documents that have one of those texts, and the malformed ones, which might. */
  Stream<Doc> candidates(Stream<String> texts, StoredDocuments stored) {
    return Stream.concat(texts.flatMap(byText::recordIds), malformed.keySet().stream())
        .distinct()
        .sorted()
        .map(recordId -> stored.record(kind.collection(), recordId));
  }
}
