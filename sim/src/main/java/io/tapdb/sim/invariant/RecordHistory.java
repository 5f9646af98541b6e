// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.invariant;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.document.TimestampOrder;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.update.DocDiff;
import io.tapdb.engine.write.ParsedLogEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The committed log of a set as the versions of each record, so that a copy can be compared with
 * any state that its origin ever had. States are named by the timestamps of their entries.
 */
public final class RecordHistory {
  /** Later than all entries. */
  public static final long NOW = TimestampOrder.LAST;

  private final Map<UUID, Records> collections = new LinkedHashMap<>();

  /** What became of one record. */
  public static final class Versions {
    /** By timestamp; empty for a deletion. */
    private final NavigableMap<Long, Optional<Doc>> byTime =
        new TreeMap<>(TimestampOrder.ASCENDING);

    /** Also those that the same transaction has replaced or deleted, which no state has. */
    private final List<Doc> written = new ArrayList<>();

    private final Doc first;
    private boolean expired;

    private Versions(Doc first) {
      this.first = first;
    }

    /** The document in that state, or null. */
    public Doc at(long state) {
      Map.Entry<Long, Optional<Doc>> version = byTime.floorEntry(state);
      return version == null ? null : version.getValue().orElse(null);
    }

    /** Whether the document, or null for none, meets the condition in that state or a later one. */
    public boolean anyFrom(long state, Predicate<Doc> condition) {
      return condition.test(at(state))
          || byTime.tailMap(state, false).values().stream()
              .anyMatch(version -> condition.test(version.orElse(null)));
    }

    /** Whether any operation has left that document. */
    public boolean wasEver(Doc document) {
      return written.stream().anyMatch(document::sameBytes);
    }

    /** Whether retention had removed it in that state. */
    public boolean hasExpired(long state) {
      return expired && !isAfter(byTime.lastKey(), state);
    }

    /** The document as it was inserted. */
    public Doc first() {
      return first;
    }
  }

  /** What became of one collection. */
  public static final class Records {
    private final NavigableMap<Long, Versions> byId = new TreeMap<>();
    private final NavigableSet<Long> changes = new TreeSet<>(TimestampOrder.ASCENDING);

    /** By timestamp; empty once it is dropped. */
    private final NavigableMap<Long, String> names = new TreeMap<>(TimestampOrder.ASCENDING);

    /** All records that it ever had, by their ids. */
    public NavigableMap<Long, Versions> all() {
      return byId;
    }

    /** The states in which it was created or a document changed. */
    public NavigableSet<Long> changes() {
      return changes;
    }

    /** Its documents in that state, by record id. */
    public NavigableMap<Long, Doc> at(long state) {
      NavigableMap<Long, Doc> documents = new TreeMap<>();
      byId.forEach((id, versions) -> documents.compute(id, (any, none) -> versions.at(state)));
      return documents;
    }

    private String nameAt(long state) {
      Map.Entry<Long, String> name = names.floorEntry(state);
      return name == null ? "" : name.getValue();
    }
  }

  /** Follows that log, which must not have committed entries yet. */
  public RecordHistory(LogMatching book) {
    book.onCommit((opTime, entry) -> add(opTime.timestamp(), entry));
  }

  /** Whether both are null, or have the same bytes. */
  public static boolean same(Doc one, Doc other) {
    return one == null ? other == null : other != null && one.sameBytes(other);
  }

  /** Whether both have the same documents in the same order. */
  public static boolean same(Collection<Doc> some, Collection<Doc> others) {
    Iterator<Doc> other = others.iterator();
    return some.size() == others.size()
        && some.stream().allMatch(one -> one.sameBytes(other.next()));
  }

  /** The collection with that UUID; it has no records if the committed log does not know it. */
  public Records of(UUID collection) {
    return collections.getOrDefault(collection, new Records());
  }

  /** The collections of that state, by namespace. */
  public NavigableMap<String, Records> at(long state) {
    NavigableMap<String, Records> named = new TreeMap<>();
    collections.values().forEach(each -> named.put(each.nameAt(state), each));
    named.remove("");
    return named;
  }

  private void add(long state, Doc operation) {
    switch (operation.get("op").string()) {
      case "i", "u", "d" -> write(state, operation);
      case "c" -> command(state, operation, operation.get("o").doc());
      default -> {}
    }
  }

  private Records collectionOf(Doc operation) {
    UUID uuid = Uuids.of(operation.get("ui"));
    return collections.computeIfAbsent(uuid, any -> new Records());
  }

  private void write(long state, Doc operation) {
    if (!operation.has("ui")) {
      return; // the record of a session
    }
    Records records = collectionOf(operation);
    Versions versions =
        records.byId.computeIfAbsent(
            operation.get("rid").int64(), any -> new Versions(operation.get("o").doc()));
    Doc document = operation.get("o").doc();
    if (operation.get("op").string().equals("d")) {
      document = null;
    } else if ("$v".equals(document.firstName())) {
      document = DocDiff.apply(versions.at(state), document.get("diff").doc());
    }
    Optional<Doc> version = Optional.ofNullable(document);
    versions.byTime.put(state, version);
    version.ifPresent(versions.written::add);
    versions.expired = operation.has(ParsedLogEntry.EXPIRED);
    records.changes.add(state);
  }

  private void command(long state, Doc operation, Doc command) {
    Value subject = command.get(command.firstName());
    switch (command.firstName()) {
      case "applyOps" -> {
        for (FieldCursor each = subject.doc().fields(); each.next(); ) {
          add(state, each.value().doc());
        }
      }
      case "create" -> {
        String database = operation.get("ns").string().replace("$cmd", "");
        collectionOf(operation).names.put(state, database + subject.string());
        collectionOf(operation).changes.add(state);
      }
      case "drop" -> collectionOf(operation).names.put(state, "");
      case "renameCollection" -> {
        String to = command.get("to").string();
        Optional.ofNullable(at(state).get(to)).ifPresent(target -> target.names.put(state, ""));
        collectionOf(operation).names.put(state, to);
      }
      default -> {}
    }
  }
}
