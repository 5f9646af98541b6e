// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.level.StoredLevel;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Makes the {@link ChangeStream} for a request, with the stages of its client. */
public final class ChangeStreams {
  /** What {@link #enabledAfter} returns while the data do not have the feature level. */
  private static final long NOT_ENABLED = -1;

  private final NodeData data;
  private final OplogTail tail;
  private final LongSupplier committed;
  private final UnaryOperator<TokenForm> nextTokenForm;

  /**
   * The streams of a node.
   *
   * @param committed the timestamp of the commit point
   * @param nextTokenForm chooses a format of resume tokens that all members can read, given the
   *     format of the previous batch
   */
  ChangeStreams(
      NodeData data,
      OplogTail tail,
      LongSupplier committed,
      UnaryOperator<TokenForm> nextTokenForm) {
    this.nextTokenForm = nextTokenForm;
    this.data = data;
    this.tail = tail;
    this.committed = committed;
  }

  /**
   * Opens a stream.
   *
   * @param aggregate the aggregation, for its options
   */
  public ChangeStream open(
      StreamRequest requested, AggregateRequest aggregate, Operation operation) {
    if (enabledAfter() == NOT_ENABLED) {
      throw new TapdbException(
          ErrorCode.NOT_PRIMARY_OR_SECONDARY,
          "this member has not applied the entry yet after which change streams begin; try again,"
              + " or another member");
    }

    StreamRequest request = withStableFirstToken(requested);
    // only the first token moves back; reading from there would deliver writes made before the
    // request
    OplogTail.Reader reader = tail.open(readAfter(requested), requested.scope());
    // the first batch does not wait, and clients expect their acknowledged writes in it
    reader.demandStable();
    // the callback creates both, because they need the operation of the pipeline
    ChangeRows[] rows = new ChangeRows[1];
    LeadingFilter[] filter = new LeadingFilter[1];
    try {
      QueryCursor results =
          data.engine()
              .reads()
              .aggregateOver(
                  current -> {
                    filter[0] =
                        new LeadingFilter(
                            request,
                            data.engine().reads(),
                            aggregate.options().effectiveCollation(),
                            current);
                    rows[0] = openRows(request, reader, filter[0], current);
                    return rows[0];
                  },
                  new AggregateRequest(
                      new Namespace(aggregate.namespace().database(), "changes"),
                      request.stages(),
                      aggregate.hint(),
                      aggregate.let(),
                      tailable(aggregate.options())),
                  operation);
      return new ChangeStream(tail, request, rows[0], results, filter[0], nextTokenForm);
    } catch (RuntimeException | StackOverflowError failed) {
      reader.close();
      throw failed;
    }
  }

  /**
   * The token from which a stream that begins now can be resumed. Readers may see later entries,
   * but those could still be rolled back.
   */
  public ResumeToken now() {
    long enabledAfter = enabledAfter();
    long stable = tail.stable();
    return ResumeToken.behind(
        Long.compareUnsigned(stable, enabledAfter) < 0 ? enabledAfter : stable);
  }

  /**
   * The timestamp of the entry before the one that enabled change streams, or {@link #NOT_ENABLED}.
   */
  private long enabledAfter() {
    return StoredLevel.since(data.engine(), FeatureLevel.CHANGE_STREAMS);
  }

  /** The timestamp after which a stream reads. */
  private static long readAfter(StreamRequest request) {
    long place = request.from().timestamp();
    return request.needsEntry() ? place - 1 : place;
  }

  /**
   * Moves the first token of a stream that starts now back to the stable timestamp, so that it
   * names no entry that could still be rolled back.
   */
  private StreamRequest withStableFirstToken(StreamRequest request) {
    if (request.start() != StreamRequest.Start.NOW) {
      return request;
    }
    ResumeToken now = now();
    return now.isBefore(request.from()) ? request.withFrom(now) : request;
  }

  private static FindRequest.Options tailable(FindRequest.Options given) {
    return new FindRequest.Options(
        false,
        true,
        given.allowScan(),
        given.sortBytes(),
        given.joinBytes(),
        ReadAt.NEWEST,
        given.keys(),
        given.collation(),
        given.settings(),
        false);
  }

  /**
   * The current token if the scope has not changed since {@code place}; null if it has, or if that
   * is unknown. This lets an idle stream skip entries that the oplog has dropped. It is unknown for
   * scopes wider than a collection, because a dropped collection leaves no trace in its database.
   */
  private ResumeToken currentTokenIfUnchanged(StreamScope scope, ResumeToken place) {
    if (scope.collection() == null) {
      return null;
    }
    // taken before the check, so that a concurrent change is never skipped
    ResumeToken now = now();
    Namespace collection = new Namespace(scope.database(), scope.collection());
    return data.engine().reads().isUnchangedSince(collection, place.timestamp(), place.lastSeen())
        ? now
        : null;
  }

  private ChangeRows openRows(
      StreamRequest request, OplogTail.Reader reader, LeadingFilter filter, Operation operation) {
    DocumentLookup lookup = new DocumentLookup(data, committed, request, filter);
    ChangeRows rows =
        new ChangeRows(
            request,
            reader,
            lookup,
            operation,
            place -> currentTokenIfUnchanged(request.scope(), place));
    // at once: the collection may change before the client asks for its first event
    if (isBeforeOplog(request, reader.at()) && !rows.skipAheadIfUnchanged()) {
      throw StreamErrors.historyLost(request.from());
    }
    return rows;
  }

  /**
   * Whether the stream starts before the first entry of the oplog. A start time may do so
   * harmlessly if the oplog has never dropped an entry, and then does not count. A resume token
   * that names an entry always counts, because that entry must exist.
   */
  private boolean isBeforeOplog(StreamRequest request, long readAfter) {
    Oplog log = data.history();
    return (request.needsEntry() || !log.hasFullHistory())
        && Long.compareUnsigned(readAfter + 1, log.first().timestamp()) < 0;
  }
}
