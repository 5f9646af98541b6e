// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.syntax.SearchSyntax;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.UUID;

/**
 * Adds the steps to a plan that give a collection the search indexes of the one that it is a copy
 * of. They keep their ids and versions. The data must have the feature level of search indexes.
 *
 * @param uuid of the copy, which the plan's catalog has
 */
public record CopiedSearchIndexes(PlanBuilder plan, UUID uuid) {
  /**
   * Checks a search index of another set as if a user had defined it, and returns its definition.
   */
  public static SearchDefinition check(SearchIndexEntry index) {
    if (!List.of(SearchSyntax.TEXT_TYPE, SearchSyntax.VECTOR_TYPE).contains(index.type())) {
      throw new TapdbException(
          ErrorCode.NOT_IMPLEMENTED,
          "this version has no search indexes of the type '"
              + index.type()
              + "'; upgrade this set");
    }
    return SearchSyntax.definition(index.type(), index.definition());
  }

  /** Whether an index needs the feature level of dictionaries. */
  public static boolean hasDictionaries(SearchIndexEntry index) {
    return !check(index).dictionaries().isEmpty();
  }

  /** Leaves the copy with exactly these. */
  public void align(List<SearchIndexEntry> wanted) {
    for (SearchIndexEntry present : collection().searchIndexes()) {
      if (wanted.stream().noneMatch(each -> each.id().equals(present.id()))) {
        drop(present.id());
      }
    }
    wanted.forEach(this::put);
  }

  /** Creates one, or updates it. What has its id or its name, and is no earlier version, goes. */
  public void put(SearchIndexEntry index) {
    for (SearchIndexEntry present : collection().searchIndexes()) {
      if (present.logged().sameBytes(index.logged())) {
        return;
      }
      boolean collides = present.id().equals(index.id()) || present.name().equals(index.name());
      if (collides && !precedes(present, index)) {
        drop(present.id());
      }
    }
    if (collection().searchIndexWithId(index.id()) == null) {
      SearchIndexChanges.checkRoom(collection());
    }
    define(index.putIn(collection()));
  }

  private static boolean precedes(SearchIndexEntry earlier, SearchIndexEntry later) {
    return earlier.id().equals(later.id())
        && earlier.name().equals(later.name())
        && earlier.type().equals(later.type())
        && earlier.version() < later.version();
  }

  /** Drops one, if the copy has it. */
  public void drop(String id) {
    SearchIndexEntry present = collection().searchIndexWithId(id);
    if (present != null) {
      define(present.dropFrom(collection()));
    }
  }

  private void define(Doc command) {
    plan.define(collection().namespace().database(), uuid, command);
  }

  private CollectionEntry collection() {
    return plan.catalog().find(uuid);
  }
}
