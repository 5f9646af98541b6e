// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.Placement;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.commands.dispatch.Targets;
import io.tapdb.commands.dispatch.VirtualCollections;
import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Returns the distinct values of a field. */
public final class DistinctCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("distinct", "returns the distinct values of a field")
          .needs(Action.FIND.onCollection())
          .readsDocuments()
          .placement(request -> Placement.RESTARTABLE)
          .readsSnapshots()
          .transactional()
          .mirrored()
          .build();

  static final Set<String> FIELDS = Set.of("key", "query", "hint", "collation");

  private static final int MAX_KEY_PARTS = 200;

  private final DocumentReads reads;
  private final QueryOptions options;

  public DistinctCommand(DocumentReads reads, QueryOptions options) {
    super(SPEC);
    this.reads = reads;
    this.options = options;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = Targets.collection(invocation, arguments);
    VirtualCollections.refuse(namespace, name());
    FindRequest asked = request(options, namespace, arguments);
    FindRequest request = asked.withAt(invocation.readAt(asked.options().at()));
    String key = arguments.requiredString("key");
    DocWriter reply = new DocWriter().put("values", reads.distinct(request, key, invocation));
    if (request.options().at().isPinned()) {
      reply.putTimestamp("atClusterTime", request.options().at().timestamp());
    }
    invocation.reply(reply);
  }

  /** Parses the query. */
  static FindRequest request(QueryOptions options, Namespace namespace, Arguments arguments) {
    String key = arguments.requiredString("key");
    if (key.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.EMPTY_PATH,
          "the 'key' of distinct must be a field name that is not empty");
    }
    if (key.length() >= MAX_KEY_PARTS
        && key.chars().filter(each -> each == '.').count() >= MAX_KEY_PARTS) {
      throw new TapdbException(
          ErrorCode.OVERFLOW,
          "FieldPath is too long: it has more than " + MAX_KEY_PARTS + " parts");
    }
    if (key.indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(31032), "the 'key' of distinct must not have a null character");
    }

    return FindRequest.of(
            namespace,
            arguments.document("query", Doc.EMPTY),
            options.reading(arguments, true, false))
        .withHint(Targets.hint(arguments));
  }
}
