// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkMark;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Changes, creates or removes a row with an entry that does nothing else; returns the new row.
 *
 * @param change gets the row, or a fresh one; returns null to remove it
 */
public record EditRow(LinkId id, UnaryOperator<LinkRow> change) implements WriteTask<LinkRow> {
  @Override
  public Planned<LinkRow> plan(ReadView view) {
    LinkRow before = LinkRows.read(view.snapshot(), id);
    LinkRow after = change.apply(before == null ? LinkRow.fresh(id) : before);
    PlanBuilder plan = new PlanBuilder(view, Author.LINK);
    if (after != null) {
      checkDeclared(view);
      plan.advance(LinkMark.between(before, after));
    } else if (before != null) {
      plan.advance(LinkMark.removing(id));
    }
    return new Planned<>(plan.build(), after);
  }

  /** Nothing would ever remove the row of a link that has ended. */
  private void checkDeclared(ReadView view) {
    UUID target = CollectionLink.targetOf(id.name());
    if (target != null && LinkOptions.find(view.catalog().find(target), id) == null) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND, "the link has been removed, or its collection dropped");
    }
  }
}
