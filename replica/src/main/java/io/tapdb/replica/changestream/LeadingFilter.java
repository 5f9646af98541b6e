// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.engine.Reads;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The {@code $match} that a client's stages begin with, tested early: for a change that it refuses,
 * nothing is looked up and the stream is not woken. The stage itself decides about the others.
 */
final class LeadingFilter {
  /** Operators whose result depends on nothing but the event. */
  private static final Set<String> PLAIN =
      Set.of(
          ("$and $or $nor $not $eq $ne $gt $gte $lt $lte $in $nin $all $elemMatch $exists $type"
                  + " $size $mod $regex $options")
              .split(" "));

  private static final int MAX_QUICK_BYTES = 2048;

  private final StreamRequest request;

  /** Null if there is none that can be tested early. */
  private final Filter filter;

  private final boolean isQuick;
  private final boolean readsDocuments;

  /** A stream may show another {@link TokenForm} than the events that are tested here. */
  private final boolean readsToken;

  /**
   * The filter of a stream.
   *
   * @param operation the request that reads
   */
  LeadingFilter(StreamRequest request, Reads reads, Collation collation, Operation operation) {
    this.request = request;
    Value first = request.stages().doc().get("0");
    Value match = first.isDocument() ? first.doc().get("$match") : Value.MISSING;
    boolean isPlain = match.isDocument() && !has(match.doc(), LeadingFilter::isOtherOperator);
    isQuick =
        isPlain
            && collation.isSimple()
            && match.length() <= MAX_QUICK_BYTES
            && !has(match.doc(), LeadingFilter::isPattern);
    Dependencies read = new Dependencies();
    if (isQuick || (isPlain && request.looksUp())) {
      filter =
          reads.parseFilter(match.doc(), collation, isQuick ? Operation.UNSTOPPABLE : operation);
      filter.addDependencies(read);
    } else {
      filter = null;
    }
    readsToken = read.overlaps("_id");
    readsDocuments = read.overlaps("fullDocument") || read.overlaps("fullDocumentBeforeChange");
  }

  private static boolean isOtherOperator(FieldCursor field) {
    return field.nameStartsWith('$') && !PLAIN.contains(field.name());
  }

  private static boolean isPattern(FieldCursor field) {
    return field.type() == BsonTypes.REGEX || field.nameIs("$regex");
  }

  private static boolean has(Doc condition, Predicate<FieldCursor> sought) {
    FieldCursor field = condition.fields();
    while (field.next()) {
      Value value = field.value();
      if (sought.test(field)
          || ((value.isDocument() || value.isArray()) && has(value.doc(), sought))) {
        return true;
      }
    }
    return false;
  }

  /** Whether an event may pass once its documents have been looked up. */
  boolean mayPass(Doc event) {
    return filter == null || readsDocuments || readsToken || filter.matches(event);
  }

  /** Whether a stream that waits has to look at a change in its scope; fast and thread-safe. */
  boolean wakes(Change change) {
    // other changes than those of documents may end the stream
    if (!isQuick
        || request.raw()
        || readsToken
        || !change.isOfDocument()
        || (readsDocuments && (request.needsBefore(change) || request.needsAfter(change)))) {
      return true;
    }
    Doc event = change.sharedEvent(request.expanded());
    return event == null || filter.matches(event);
  }
}
