// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import static io.tapdb.document.TimestampOrder.earlier;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.update.DocDiff;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.replica.data.NodeData;
import java.util.function.LongSupplier;

/**
 * Adds to change events the documents that the oplog does not have: the current one, or those
 * before and after the change.
 *
 * @param committed the timestamp of the commit point
 */
record DocumentLookup(
    NodeData data, LongSupplier committed, StreamRequest request, LeadingFilter filter) {
  private static final int MAX_BYTES = 1 << 16;

  /**
   * The event of a change with all documents that the client asked for; as it is if the client's
   * first stage refuses it.
   */
  Doc complete(Change change, Operation operation) {
    Doc event =
        request.raw() ? change.rawEvent(request.expanded()) : change.event(request.expanded());
    boolean before = request.needsBefore(change);
    boolean after = request.needsAfter(change);
    if ((!before && !after) || !filter.mayPass(event)) {
      return event;
    }
    DocWriter complete = new DocWriter(2 * event.length()).copyAll(event);
    boolean stored = before || request.fullDocument() != StreamRequest.FullDocument.NEWEST;
    Doc image = stored ? before(change) : null;
    if (after) {
      complete.put("fullDocument", after(change, image, operation));
    }
    if (before) {
      if (image == null && request.before() == StreamRequest.Image.REQUIRED) {
        throw StreamErrors.noImage("pre", change);
      }
      complete.put("fullDocumentBeforeChange", image == null ? Value.NULL : Value.of(image));
    }
    return complete.build();
  }

  private Doc before(Change change) {
    return data.engine().images().read(change.timestamp(), change.number(), change.collection());
  }

  /** The document after an update: the newest, or exactly that of the update. */
  private Value after(Change change, Doc image, Operation operation) {
    if (request.fullDocument() == StreamRequest.FullDocument.NEWEST) {
      long visible = earlier(committed.getAsLong(), data.engine().published().timestamp());
      return change.lookedUp(visible, () -> newest(change, visible, operation));
    }
    if (image != null) {
      return Value.of(DocDiff.apply(image, change.object().get("diff").doc()));
    }
    if (request.fullDocument() == StreamRequest.FullDocument.AFTER) {
      throw StreamErrors.noImage("post", change);
    }
    return Value.NULL;
  }

  /** The document as a majority has it now; null if it is gone. */
  private Value newest(Change change, long visible, Operation operation) {
    CollectionEntry named = data.engine().databases().catalog().find(change.namespace());
    if (named != null && named.isTimeSeries()) {
      return measurement(change, visible);
    }
    FindRequest.Options options =
        new FindRequest.Options(false, false, true, MAX_BYTES).withAt(ReadAt.majority(committed));
    FindRequest byId =
        FindRequest.of(change.namespace(), new DocWriter().put("_id", change.id()).build(), options)
            .withWindow(0, 1);
    return data.engine().reads().findOne(byId, false, operation).map(Value::of).orElse(Value.NULL);
  }

  /** The id of a measurement is neither unique nor indexed, so it is found by its record. */
  private Value measurement(Change change, long visible) {
    try (ReadView view = data.engine().states().near(visible)) {
      CollectionEntry collection = view.catalog().find(change.collection());
      byte[] record =
          collection == null
              ? null
              : view.snapshot().record(collection.recordTable(), change.recordId());
      return record == null ? Value.NULL : Value.of(new Doc(record));
    }
  }
}
