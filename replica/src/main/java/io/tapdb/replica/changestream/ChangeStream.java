// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.QueryCursor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * The change stream of one client: the events in its scope after its own stages, and the place up
 * to which it has seen everything. At the end it waits for the next change in its scope.
 */
public final class ChangeStream implements QueryCursor, Signal, Lagging {
  /** The overhead of an array element. */
  private static final int ELEMENT_BYTES = 12;

  private final OplogTail tail;
  private final StreamRequest request;
  private final ChangeRows rows;
  private final QueryCursor results;
  private final Deque<Doc> waiting = new ArrayDeque<>();
  private final LeadingFilter filter;
  private final UnaryOperator<TokenForm> forms;
  private TokenForm form;
  private Doc place;
  private volatile long reached;
  private volatile boolean registered;
  private boolean endsAlone;
  private boolean isEndDue;

  /** Of the first entry in the last batch, which other streams have had the most time to send. */
  private AtomicInteger fanOut;

  /**
   * Creates the stream.
   *
   * @param request what the client asked for
   * @param rows the events in its scope
   * @param results the rows after the client's stages
   * @param forms gives the form of each batch from that of the last, since members come and go
   */
  ChangeStream(
      OplogTail tail,
      StreamRequest request,
      ChangeRows rows,
      QueryCursor results,
      LeadingFilter filter,
      UnaryOperator<TokenForm> forms) {
    this.forms = forms;
    this.form = forms.apply(request.form());
    this.filter = filter;
    this.tail = tail;
    this.request = request;
    this.rows = rows;
    this.results = results;
    this.place = form.write(rows.place());
    this.reached = rows.place().timestamp();
  }

  /** The form of the tokens in the last batch. */
  public TokenForm form() {
    return form;
  }

  /** Gives the end of the stream a batch of its own, so that a request follows every change. */
  public void endAlone() {
    endsAlone = true;
  }

  @Override
  public int fill(DocWriter array, Batch batch, Operation operation) {
    form = forms.apply(form);
    rows.begin(form);
    isEndDue = false;
    fanOut = null;
    int start = array.size();
    int count = 0;
    while (count < batch.documents()) {
      if (waiting.isEmpty() && !rows.hasEnded()) {
        find(operation);
        isEndDue = endsAlone && count > 0 && rows.hasEnded();
        if (isEndDue) {
          break;
        }
      }
      Doc event = waiting.peek();
      if (event == null) {
        // nothing was found up to there, which lies behind the last event
        place = form.write(count > 0 ? rows.placeAfterEvents() : rows.place());
        break;
      }
      if (count > 0 && array.size() - start + event.length() + ELEMENT_BYTES > batch.bytes()) {
        // the place stays that of the last event in the batch
        break;
      }
      waiting.remove();
      array.add(event);
      AtomicInteger ofEntry = rows.sent();
      fanOut = count == 0 ? ofEntry : fanOut;
      place = event.get("_id").doc().detached();
      count++;
    }
    reached = rows.place().timestamp();
    return count;
  }

  /** How many streams share its last batch; 0 if that was empty, or has left events behind. */
  public int fanOut() {
    return fanOut == null || !rows.isAtEnd() ? 0 : fanOut.get();
  }

  @Override
  public long lagSeconds() {
    // while it waits, it passes entries outside its scope without reading them
    return registered ? 0 : Math.max(0, (tail.stable() >>> 32) - (reached >>> 32));
  }

  /** Finds the next event, if there is one. */
  private void find(Operation operation) {
    DocWriter one = DocWriter.array();
    if (results.fill(one, new Batch(1, Integer.MAX_VALUE), operation) == 0) {
      return;
    }
    FieldCursor found = one.buildArray().doc().fields();
    found.next();
    Doc event = found.value().doc();
    Doc token = form.write(rows.place());
    if (!event.get("_id").sameBytes(Value.of(token))) {
      throw StreamErrors.idModified(token, event);
    }
    int seen = request.splits() ? seenFragments() : 0;
    // the client may resume within an event that a release before 0.8.0 has split earlier
    if (event.length() <= (seen > 0 ? LargeEvent.MAX_BYTES : LargeEvent.MAX_WHOLE_BYTES)) {
      waiting.add(event);
    } else if (request.splits()) {
      List<Doc> fragments = LargeEvent.split(event, rows.place(), form, LargeEvent.MAX_BYTES);
      waiting.addAll(fragments.subList(Math.min(seen, fragments.size()), fragments.size()));
    } else {
      throw LargeEvent.tooLarge(event.length(), LargeEvent.MAX_WHOLE_BYTES);
    }
  }

  /** How many fragments of this event the client has from an earlier stream. */
  private int seenFragments() {
    ResumeToken from = request.from();
    boolean resumed =
        from.kind() == ResumeToken.Kind.FRAGMENT
            && from.timestamp() == rows.place().timestamp()
            && from.number() == rows.place().number();
    return resumed ? from.fragment() : 0;
  }

  /** The place up to which the client has seen everything. */
  @Override
  public Doc resumeToken() {
    return place;
  }

  @Override
  public Runnable await(Runnable callback) {
    ScopeWaiters.Waiter waiter = tail.await(request.scope(), filter::wakes, callback);
    registered = true;
    if (!rows.isAtEnd()) {
      callback.run();
    }
    return () -> {
      registered = false;
      long quiet = tail.forget(waiter);
      if (rows.isAtEnd() && waiting.isEmpty()) {
        rows.skipTo(quiet);
      }
    };
  }

  @Override
  public boolean isExhausted() {
    return rows.hasEnded() && waiting.isEmpty() && !isEndDue;
  }

  @Override
  public boolean isTailable() {
    return true;
  }

  @Override
  public long heldBytes() {
    return rows.heldBytes() + results.heldBytes() + waiting.stream().mapToLong(Doc::length).sum();
  }

  @Override
  public void detach() {
    rows.detach();
    results.detach();
  }

  @Override
  public void close() {
    results.close();
  }
}
