// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.Placement;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Counts the documents that match a query. */
public final class CountCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("count", "counts the documents that match a query")
          .needs(Action.FIND.onCollection())
          .readsDocuments()
          .placement(request -> Placement.RESTARTABLE)
          .mirrored()
          .build();

  static final Set<String> FIELDS = Set.of("query", "limit", "skip", "hint", "collation", "fields");

  private final DocumentReads reads;
  private final QueryOptions options;

  public CountCommand(DocumentReads reads, QueryOptions options) {
    super(SPEC);
    this.reads = reads;
    this.options = options;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = Targets.collection(invocation, arguments);
    FindRequest request = request(options, namespace, arguments);
    long count = reads.count(request, invocation);
    DocWriter reply = new DocWriter(32);
    invocation.reply(
        count <= Integer.MAX_VALUE ? reply.put("n", (int) count) : reply.put("n", count));
  }

  /** Parses the query. A negative limit means its absolute value. */
  static FindRequest request(QueryOptions options, Namespace namespace, Arguments arguments) {

    if (arguments.isGiven("limit") && !arguments.value("limit").isNumber()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "the 'limit' of count must be a number");
    }
    long limit = arguments.number("limit", 0);
    if (limit == Long.MIN_VALUE) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the 'limit' of count is out of range: " + limit);
    }
    return FindRequest.of(
            namespace,
            arguments.document("query", Doc.EMPTY),
            options.reading(arguments, true, false))
        .withHint(Targets.hint(arguments))
        .withWindow(arguments.count("skip", 0), Math.abs(limit));
  }
}
