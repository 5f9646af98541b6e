// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.search;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.engine.define.SearchIndexChanges;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.port.NodeClock;
import java.util.Set;

/** Gives a search index another definition; the old one answers until the new one is built. */
final class UpdateSearchIndexCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("updateSearchIndex", "changes the definition of a search index")
          .needs(Action.UPDATE_SEARCH_INDEX.onCollection())
          .writes()
          .build();
  private static final Set<String> FIELDS = Set.of("name", "id", "type", "definition");

  private final SearchDefining defining;
  private final NodeClock clock;

  UpdateSearchIndexCommand(SearchDefining defining, NodeClock clock) {
    super(SPEC);
    this.defining = defining;
    this.clock = clock;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Namespace namespace = SearchDefining.collection(invocation, arguments);
    SearchIndexChanges.Choice which = SearchDefining.requiredChoice(arguments);
    Doc definition = arguments.requiredDocument("definition");
    String type = arguments.string("type", typeOf(definition));
    SearchDefinition parsed = defining.check(invocation, type, definition);
    defining.commit(
        invocation,
        namespace,
        !parsed.dictionaries().isEmpty(),
        new SearchIndexChanges(namespace).update(which, type, definition, clock.millis()),
        done -> new DocWriter());
  }

  /** Drivers send no type. */
  private static String typeOf(Doc definition) {
    return definition.has("fields") && !definition.has("mappings")
        ? SearchSyntax.VECTOR_TYPE
        : SearchSyntax.TEXT_TYPE;
  }
}
