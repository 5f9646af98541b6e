// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.MovedFilters;
import java.util.List;

/**
 * Moves conditions on the joined document of a {@code $lookup} with {@code $unwind} to the end of
 * the join's own pipeline, from where they can reach the indexes of the other collection.
 */
final class MatchIntoJoin implements RewriteRule {
  @Override
  public List<Stage> apply(Stage first, Stage second, WorkMeter meter) {
    // the position of a document counts those that do not match
    if (!(first instanceof UnwoundLookup join)
        || !(second instanceof Match match)
        || join.unwind().indexPath() != null) {
      return null;
    }
    FieldPath as = join.unwind().path();
    MatchParts parts = MatchParts.of(match, part -> inside(part, as, meter), meter);
    // a row whose documents all fail must not pass as one that has none
    if (parts == null || (join.unwind().preserves() && parts.moved().matches(Doc.EMPTY))) {
      return null;
    }
    Unwind inner = new Unwind(Value.of("$" + as.text()), as, null, false);
    Filter all = Filters.and(List.of(join.wanted(), parts.moved()));
    return parts.after(
        new UnwoundLookup(
            join.lookup(), inner, join.wanted() == Always.TRUE ? parts.moved() : all));
  }

  /** A plan may test the condition on documents that no row is joined with. */
  private static Filter inside(Filter condition, FieldPath as, WorkMeter meter) {
    Filter moved = MovedFilters.renamed(condition, path -> below(as, path), meter);
    return moved != null && MovedFilters.neverFails(moved) ? moved : null;
  }

  private static FieldPath below(FieldPath as, FieldPath path) {
    return path.size() > as.size() && path.overlaps(as)
        ? FieldPath.of(path.text().substring(as.text().length() + 1))
        : null;
  }
}
