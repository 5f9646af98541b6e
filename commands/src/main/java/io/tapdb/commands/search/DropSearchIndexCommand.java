// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.search;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.define.SearchIndexChanges;
import io.tapdb.replica.identity.Action;
import java.util.Set;

/** Drops a search index. */
final class DropSearchIndexCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("dropSearchIndex", "drops a search index")
          .needs(Action.DROP_SEARCH_INDEX.onCollection())
          .writes()
          .build();

  private final SearchDefining defining;

  DropSearchIndexCommand(SearchDefining defining) {
    super(SPEC);
    this.defining = defining;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), Set.of("name", "id"));
    Namespace namespace = SearchDefining.collection(invocation, arguments);
    defining.commit(
        invocation,
        namespace,
        /* hasDictionaries= */ false,
        new SearchIndexChanges(namespace).drop(SearchDefining.requiredChoice(arguments)),
        done -> new DocWriter());
  }
}
