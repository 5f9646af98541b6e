// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.definition;

import io.tapdb.document.aggregate.Pipeline;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.identity.Action;
import java.util.List;

/**
 * Refuses the commands for search indexes with the error that drivers expect from a server without
 * a search service.
 */
public final class SearchIndexCommand extends Command {
  private SearchIndexCommand(String name, Action action) {
    super(
        CommandSpec.of(name, "is refused: there is no search service")
            .needs(action.onCollection())
            .withoutData()
            .inline()
            .build());
  }

  /** All of them. */
  public static List<Command> all() {
    return List.of(
        new SearchIndexCommand("createSearchIndexes", Action.CREATE_SEARCH_INDEXES),
        new SearchIndexCommand("updateSearchIndex", Action.UPDATE_SEARCH_INDEX),
        new SearchIndexCommand("dropSearchIndex", Action.DROP_SEARCH_INDEX));
  }

  @Override
  public void run(Invocation invocation) {
    throw Pipeline.searchNotEnabled();
  }
}
