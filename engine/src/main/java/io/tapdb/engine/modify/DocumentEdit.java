// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;
import io.tapdb.engine.write.NewNames;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.SystemWrites;
import io.tapdb.engine.write.WriteTask;
import java.util.List;
import java.util.function.Function;

/**
 * Changes of the node's own collections that are committed together. Each document may be changed
 * once, and reads do not see the changes.
 */
public final class DocumentEdit {
  /** Small enough for one entry of the smallest log. */
  private static final long FULL_BYTES = 512 << 10;

  private final ReadView view;
  private final WriteContext context;
  private final StoredDocuments stored;
  private final PlanBuilder plan;
  private int changes;
  private boolean hasLeftSome;

  private DocumentEdit(ReadView view, WriteContext context, SystemWrites recent) {
    this.view = view;
    this.context = context;
    this.stored = new StoredDocuments(view, context, recent);
    this.plan = new PlanBuilder(view);
  }

  /**
   * A write that makes an edit.
   *
   * @param change may be called several times
   * @param asOneEntry whether several changes are logged like a transaction, so that neither a
   *     crash nor a rollback can keep some of them
   */
  public static <R> WriteTask<R> task(
      Function<DocumentEdit, R> change,
      boolean asOneEntry,
      WriteContext context,
      SystemWrites recent) {
    return new WriteTask<>() {
      @Override
      public Planned<R> plan(ReadView view) {
        DocumentEdit edit = new DocumentEdit(view, context, recent);
        R answer = change.apply(edit);
        if (asOneEntry && edit.changes > 1) {
          edit.logTogether();
        }
        return new Planned<>(edit.plan.build(), answer);
      }

      @Override
      public Operation operation() {
        return context.operation();
      }
    };
  }

  private void logTogether() {
    RetryableWrite number = new RetryableWrite(SessionId.of(context.uuids().get()), 0, 0);
    plan.relyOn(SessionState.of(view.snapshot(), number).head());
    plan.logTogether(number.mark(0, StatementMark.Image.NONE));
  }

  /** The documents before this edit. */
  public StoredDocuments stored() {
    return stored;
  }

  /** Whether the next change has to be left to another edit. */
  public boolean isFull() {
    hasLeftSome = plan.bytes() >= FULL_BYTES || plan.isFull();
    return hasLeftSome;
  }

  /** Whether {@link #isFull} has turned a change away, or a collection is being rebuilt. */
  public boolean hasLeftSome() {
    return hasLeftSome;
  }

  /** Creates a collection with an index, unless it exists. */
  public void createIfMissing(Namespace collection, Doc index) {
    if (plan.catalog().find(collection) == null) {
      DocWriter command = new DocWriter().put("createIndexes", collection.collection()).put("v", 2);
      plan.define(collection.database(), entry(collection).uuid(), command.copyAll(index).build());
    }
  }

  /** Adds a document, or replaces the one with the same id. */
  public void put(Namespace collection, Doc document) {
    if (document.length() > WriteContext.LIMITS.maxBytes()) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "the document in "
              + collection
              + " would have "
              + document.length()
              + " bytes, which is too many");
    }
    if (collection.isAdminSystem() && NewNames.inAccount(Value.of(document))) {
      plan.noteNewFormat();
    }
    Queries.Found found = stored.locate(collection, document.get("_id").string());
    if (found == null) {
      plan.insert(entry(collection), document);
      changes++;
    } else if (!found.document().sameBytes(document)) {
      plan.update(entry(collection), found.recordId(), found.document(), document, null);
      changes++;
    }
  }

  /** Deletes the document with that id, if there is one. */
  public void remove(Namespace collection, String id) {
    Queries.Found found = stored.locate(collection, id);
    if (found != null) {
      plan.delete(entry(collection), found.recordId(), found.document());
      changes++;
    }
  }

  /**
   * Replaces a damaged collection by a sound one. Anything else has to be left to another edit.
   *
   * @return the ids of the documents that could not be kept
   */
  public List<String> rebuild(Namespace collection) {
    hasLeftSome = true;
    return Rebuild.plan(view, view.find(collection), plan, context.uuids().get());
  }

  private CollectionEntry entry(Namespace collection) {
    CollectionEntry entry = plan.catalog().find(collection);
    return entry != null
        ? entry
        : CreateCollection.create(plan, collection, Doc.EMPTY, context.uuids().get());
  }
}
