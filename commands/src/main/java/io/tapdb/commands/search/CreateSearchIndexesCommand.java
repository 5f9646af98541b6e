// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.search;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.define.SearchIndexChanges;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.port.NodeClock;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Defines search indexes; each member builds them afterwards. */
final class CreateSearchIndexesCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("createSearchIndexes", "creates search indexes and vector search indexes")
          .needs(Action.CREATE_SEARCH_INDEXES.onCollection())
          .writes()
          .build();
  private static final Set<String> INDEX_FIELDS = Set.of("name", "type", "definition");
  private static final int MAX_NAME_LENGTH = 255;
  private static final int ID_BYTES = 12;

  private final SearchDefining defining;
  private final NodeClock clock;
  private final RandomGenerator random;

  CreateSearchIndexesCommand(SearchDefining defining, NodeClock clock, RandomGenerator random) {
    super(SPEC);
    this.defining = defining;
    this.clock = clock;
    this.random = random;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), Set.of("indexes"));
    Namespace namespace = SearchDefining.collection(invocation, arguments);
    List<Doc> given = arguments.documents("indexes");
    if (given.isEmpty() || given.size() > SearchIndexChanges.MAX_INDEXES) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "'indexes' must have from 1 to " + SearchIndexChanges.MAX_INDEXES + " search indexes");
    }
    List<SearchIndexEntry> wanted = given.stream().map(each -> parse(each, invocation)).toList();
    defining.commit(
        invocation,
        namespace,
        wanted.stream().anyMatch(CopiedSearchIndexes::hasDictionaries),
        new SearchIndexChanges(namespace).create(wanted),
        CreateSearchIndexesCommand::reply);
  }

  private SearchIndexEntry parse(Doc given, Invocation invocation) {
    Arguments index = Arguments.part("createSearchIndexes.indexes", given, INDEX_FIELDS);
    String name = index.string("name", "default");
    String type = index.string("type", SearchSyntax.TEXT_TYPE);
    Doc definition = index.requiredDocument("definition");
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the name of a search index must have from 1 to " + MAX_NAME_LENGTH + " characters");
    }
    if (!type.equals(SearchSyntax.TEXT_TYPE) && !type.equals(SearchSyntax.VECTOR_TYPE)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "the type of a search index is 'search' or 'vectorSearch', not '" + type + "'");
    }
    defining.check(invocation, type, definition);
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    return new SearchIndexEntry(
        HexFormat.of().formatHex(id), name, type, definition, 0, clock.millis(), 0, 0);
  }

  private static DocWriter reply(List<SearchIndexEntry> indexes) {
    DocWriter reply = new DocWriter().openArray("indexesCreated");
    indexes.forEach(
        index -> reply.addOpen().put("id", index.id()).put("name", index.name()).close());
    return reply.close();
  }
}
