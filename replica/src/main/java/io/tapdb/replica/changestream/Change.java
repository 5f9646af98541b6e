// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Namespace;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.replica.data.ModifyDescription;
import io.tapdb.replica.data.ShownCommands;
import java.lang.ref.WeakReference;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * One change in an oplog entry, and the event that change streams show for it. The event is made
 * when the first stream asks for it.
 */
final class Change {
  /** Types that only streams with {@code showExpandedEvents} show. */
  private static final Set<String> EXPANDED =
      Set.of("create", "createIndexes", "dropIndexes", "modify");

  /** Room for the fields that events have and operations do not. */
  private static final int FRAME_BYTES = 1024;

  /** The user of a session without a login: the SHA-256 of an empty name. */
  private static final Value NO_USER =
      Value.binary(0, Base64.getDecoder().decode("47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="));

  private final StableEntry entry;
  private final int number;
  private final Doc operation;
  private final String type;
  private final Namespace namespace;
  private final Doc[] events = new Doc[2];

  /** Whether the event is too large to be kept: the tail counts the size of the entry only. */
  private boolean isInflated;

  private volatile Lookup lookup;

  /** Held weakly, as a document can be much larger than its change. */
  private record Lookup(long at, WeakReference<Value> document) {}

  Change(StableEntry entry, int number, Doc operation, String type, Namespace namespace) {
    this.entry = entry;
    this.number = number;
    this.operation = operation;
    this.type = type;
    this.namespace = namespace;
  }

  /** The type of the event; null if the operation is none to clients. */
  static String type(String op, Doc operation) {
    return switch (op) {
      case "i" -> "insert";
      case "u" -> "$v".equals(operation.get("o").doc().firstName()) ? "update" : "replace";
      // without a collection it removes the records of a session
      case "d" -> operation.has("ui") ? "delete" : null;
      case "c" ->
          switch (operation.get("o").doc().firstName()) {
            case "create" -> "create";
            case "createIndexes", "commitIndexBuild" -> "createIndexes";
            case "dropIndexes" -> "dropIndexes";
            case "collMod" ->
                SearchIndexEntry.isChangedBy(operation.get("o").doc()) ? null : "modify";
            case "drop" -> "drop";
            case "renameCollection" -> "rename";
            case "dropDatabase" -> "dropDatabase";
            default -> null;
          };
      default -> null;
    };
  }

  /** The collection that an operation is about; without a name for {@code dropDatabase}. */
  static Namespace namespace(Namespace logged, Doc operation) {
    if (!logged.collection().equals("$cmd")) {
      return logged;
    }
    Doc command = operation.get("o").doc();
    Value name = command.get(command.firstName());
    if (command.has("renameCollection")) {
      return StableEntry.split(name.string());
    }
    return new Namespace(logged.database(), name.isString() ? name.string() : "");
  }

  String type() {
    return type;
  }

  Namespace namespace() {
    return namespace;
  }

  /** The new name in a rename, otherwise null. */
  Namespace target() {
    return type.equals("rename") ? StableEntry.split(object().get("to").string()) : null;
  }

  boolean isExpanded() {
    return EXPANDED.contains(type) || isOfView();
  }

  /** Whether it creates, changes or drops a view, which has no UUID. */
  boolean isOfView() {
    return switch (type) {
      case "create", "modify", "drop" -> !operation.has("ui");
      default -> false;
    };
  }

  /** The place behind it. */
  ResumeToken token() {
    return new ResumeToken(entry.opTime().timestamp(), number, ResumeToken.Kind.CHANGE);
  }

  /** The place behind the event that ends a stream after it. */
  ResumeToken invalidation() {
    return new ResumeToken(entry.opTime().timestamp(), number, ResumeToken.Kind.INVALIDATE);
  }

  int number() {
    return number;
  }

  long timestamp() {
    return entry.opTime().timestamp();
  }

  /** Its size in the oplog. */
  int bytes() {
    return operation.length();
  }

  /** The identity of the collection of the changed document. */
  UUID collection() {
    return Uuids.of(operation.get("ui"));
  }

  long recordId() {
    return operation.get("rid").int64();
  }

  /** The changed document as it is at a timestamp; streams that ask for the same one share it. */
  Value lookedUp(long at, Supplier<Value> read) {
    Lookup known = lookup;
    Value document = known == null || known.at() != at ? null : known.document().get();
    if (document == null) {
      document = read.get();
      lookup = new Lookup(at, new WeakReference<>(document));
    }
    return document;
  }

  Doc object() {
    return operation.get("o").doc();
  }

  /** The {@code _id} of the changed document. */
  Value id() {
    return (type.equals("delete") ? object() : operation.get("o2").doc()).get("_id");
  }

  boolean isOfDocument() {
    return switch (type) {
      case "insert", "update", "replace", "delete" -> true;
      default -> false;
    };
  }

  /**
   * The event, without documents that have to be looked up.
   *
   * @param expanded whether it has the fields of {@code showExpandedEvents}
   */
  Doc event(boolean expanded) {
    Doc event = sharedEvent(expanded);
    if (event == null) {
      event = make(expanded, false, 2 * LargeEvent.MAX_BYTES);
    }
    if (event == null) {
      throw LargeEvent.pathsTooLarge();
    }
    return event;
  }

  /**
   * The event, made once for all streams; null if its paths make it much larger than the change.
   */
  Doc sharedEvent(boolean expanded) {
    if (bytes() < LargeBuffers.MIN_BYTES) {
      return makeOnce(expanded);
    }
    // not under the lock, for which other streams would wait beyond their limits of time
    LargeBuffers.admit(bytes());
    Preemption.disable();
    try {
      return makeOnce(expanded);
    } finally {
      Preemption.enable();
    }
  }

  private synchronized Doc makeOnce(boolean expanded) {
    int kind = expanded ? 1 : 0;
    if (events[kind] == null && !isInflated) {
      events[kind] = make(expanded, false, 2 * bytes() + FRAME_BYTES);
      isInflated = events[kind] == null;
    }
    return events[kind];
  }

  /** The event with an update as it is logged, which also tells the order of fields. */
  Doc rawEvent(boolean expanded) {
    return make(expanded, true, 0);
  }

  /** Makes the event; null if it describes an update in more than that many bytes. */
  private Doc make(boolean expanded, boolean raw, int maxBytes) {
    DocWriter event = new DocWriter(256);
    if (operation != entry.entry()) {
      writeTransaction(event);
    }
    begin(token(), type, event);
    if (expanded) {
      event.put("collectionUUID", operation.get("ui"));
    }
    event.put("wallTime", entry.entry().get("wall"));

    if (type.equals("insert") || type.equals("replace")) {
      event.put("fullDocument", operation.get("o"));
    }
    writeNamespace("ns", namespace, event);
    if (type.equals("rename")) {
      writeNamespace("to", target(), event);
    }
    if (isOfDocument()) {
      event.open("documentKey").put("_id", id()).close();
    }
    if (type.equals("update") && raw) {
      event.put("rawUpdateDescription", object());
    } else if (type.equals("update")) {
      Doc description = UpdateDescription.of(object().get("diff").doc(), expanded, maxBytes);
      if (description == null) {
        return null;
      }
      event.put("updateDescription", description);
    }
    if (expanded && !isOfDocument()) {
      describe(event);
    }
    return event.build();
  }

  /** The task of a link is one entry too, but has no session. */
  private void writeTransaction(DocWriter event) {
    Value session = entry.entry().get("lsid");
    if (session.isDocument()) {
      event.put("txnNumber", entry.entry().get("txnNumber")).open("lsid").copyAll(session.doc());
      event.put("uid", session.doc().has("uid") ? Value.MISSING : NO_USER).close();
    }
  }

  private DocWriter begin(ResumeToken token, String name, DocWriter event) {
    return event
        .put("_id", TokenForm.TYPED.write(token))
        .put("operationType", name)
        .putTimestamp("clusterTime", timestamp());
  }

  /** The event that ends a stream after this change. */
  Doc invalidate() {
    return begin(invalidation(), "invalidate", new DocWriter())
        .put("wallTime", entry.entry().get("wall"))
        .build();
  }

  private static void writeNamespace(String field, Namespace namespace, DocWriter event) {
    event.open(field).put("db", namespace.database());
    if (!namespace.collection().isEmpty()) {
      event.put("coll", namespace.collection());
    }
    event.close();
  }

  private String kindCreated() {
    if (isOfView()) {
      return "view";
    }
    return object().has(TimeSeries.OPTION) ? "timeseries" : "collection";
  }

  private void describe(DocWriter event) {
    Doc planned = IdleOptions.putBack(operation);
    Doc command = planned.get("o").doc();
    Value about = planned.get("o2");
    switch (type) {
      case "create" ->
          event
              .put("operationDescription", ShownCommands.withIdIndex(command).without("create"))
              .put("nsType", kindCreated());
      case "createIndexes", "dropIndexes" -> {
        event.open("operationDescription");
        if (about.isDocument()) {
          event.putDocs("indexes", ShownCommands.specs(about.doc()));
        } else if (command.has("createIndexes")) {
          event
              .openArray("indexes")
              .add(Collation.shownIn(command).without("createIndexes"))
              .close();
        }
        event.close();
      }
      case "modify" -> {
        // neither a view nor an entry from before the feature level has the earlier state
        if (about.isDocument() && !isOfView()) {
          ModifyDescription.write(command, about.doc(), operation.get("ui"), event);
        } else {
          event.put("operationDescription", command.without(command.firstName()));
        }
      }
      case "rename" -> {
        event.open("operationDescription");
        writeNamespace("to", target(), event);
        event.put("dropTarget", command.get("dropTarget")).close();
      }
      default -> {}
    }
  }
}
