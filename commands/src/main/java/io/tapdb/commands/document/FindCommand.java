// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.CursorReplies;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.Placement;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.KeyRequest;
import io.tapdb.replica.changestream.Signal;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.node.OpCounters;
import io.tapdb.replica.node.OpenCursor;
import java.util.Set;

/** Queries a collection. */
public final class FindCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("find", "queries a collection")
          .needs(Action.FIND.onCollection())
          .readsDocuments()
          .readsSnapshots()
          .transactional()
          .mirrored()
          .countedApart()
          .placement(FindCommand::placement)
          .build();

  static final Set<String> FIELDS =
      Set.of(
          "filter",
          "projection",
          "sort",
          "hint",
          "skip",
          "limit",
          "batchSize",
          "singleBatch",
          "max",
          "min",
          "returnKey",
          "showRecordId",
          "tailable",
          "awaitData",
          "oplogReplay",
          "noCursorTimeout",
          "allowPartialResults",
          "collation",
          "allowDiskUse",
          "let",
          "term",
          "includeQueryStatsMetrics");

  private final DocumentReads reads;
  private final QueryOptions options;
  private final CursorReplies replies;
  private final OpCounters counters;

  public FindCommand(
      DocumentReads reads, QueryOptions options, CursorReplies replies, OpCounters counters) {
    super(SPEC);
    this.reads = reads;
    this.options = options;
    this.counters = counters;
    this.replies = replies;
  }

  /**
   * A query by {@code _id} is usually answered from memory, which costs less than a change of
   * thread. One by other fields may be, if they have an index.
   */
  private static Placement placement(Doc request) {
    Value filter = request.get("filter");
    String first = filter.isDocument() ? filter.doc().firstName() : null;
    if ("_id".equals(first) && filter.doc().get("_id").type() != BsonTypes.DOCUMENT) {
      return QueryOptions.placement(request);
    }
    boolean byFields = first != null && (!first.startsWith("$") || first.equals("$and"));
    return byFields && QueryOptions.placement(request) != Placement.WORKER
        ? Placement.INLINE_IF_IDLE
        : Placement.RESTARTABLE;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = Targets.collection(invocation, arguments);
    FindRequest asked = request(reads, options, namespace, arguments);
    FindRequest request = asked.withAt(invocation.readAt(asked.options().at()));
    long batchSize = arguments.count("batchSize", CursorReplies.FIRST_BATCH);
    CursorReplies.First first =
        new CursorReplies.First(
            (int) Math.min(batchSize, Integer.MAX_VALUE),
            arguments.flag("singleBatch", false),
            new OpenCursor.Keeping(
                arguments.flag("noCursorTimeout", false),
                arguments.flag("awaitData", false)
                    ? reads.signal(namespace, request.options().at())
                    : Signal.NONE,
                invocation.command()),
            request.options().at());
    // last, so that no bad option leaves the cursor open
    replies.first(invocation, namespace, reads.find(request, invocation), first);
    counters.query.increment();
  }

  /** Parses the query. */
  static FindRequest request(
      DocumentReads reads, QueryOptions options, Namespace namespace, Arguments arguments) {

    boolean tailable = arguments.flag("tailable", false);
    if (arguments.flag("awaitData", false) && !tailable) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "Cannot set 'awaitData' without also setting 'tailable'");
    }
    if (tailable && arguments.flag("singleBatch", false)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "Cannot use tailable option with the 'singleBatch' option");
    }
    Doc sort = arguments.document("sort", Doc.EMPTY);
    if (tailable) {
      checkTailable(reads, namespace, sort);
    }
    return new FindRequest(
        namespace,
        arguments.document("filter", Doc.EMPTY),
        sort,
        arguments.document("projection", Doc.EMPTY),
        Targets.hint(arguments),
        arguments.count("skip", 0),
        arguments.count("limit", 0),
        arguments.document("let", Doc.EMPTY),
        options
            .reading(arguments, options.allowsDisk(arguments), tailable)
            .withKeys(keys(arguments)));
  }

  private static KeyRequest keys(Arguments arguments) {
    return new KeyRequest(
        arguments.document("min", Doc.EMPTY),
        arguments.document("max", Doc.EMPTY),
        arguments.flag("returnKey", false),
        arguments.flag("showRecordId", false));
  }

  private static void checkTailable(DocumentReads reads, Namespace namespace, Doc sort) {
    FieldCursor field = sort.fields();
    while (field.next()) {
      if (!field.nameIs("$natural")) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "cannot use tailable option with a sort other than {$natural: 1}");
      }
    }
    if (reads.isView(namespace) || reads.data().engine().listings().isTimeSeries(namespace)) {
      throw new TapdbException(
          ErrorCode.INVALID_PIPELINE_OPERATOR,
          "tailable cursors are not supported on the view or time series " + namespace);
    }
    if (!reads.isCapped(namespace) && Targets.exists(reads.data(), namespace)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "error processing query: tailable cursor requested on non capped collection "
              + namespace);
    }
  }
}
