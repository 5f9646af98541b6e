// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Reservation;
import io.tapdb.engine.catalog.ClusterRoles;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.follow.EditRow;
import io.tapdb.engine.follow.FollowOrigin;
import io.tapdb.engine.follow.LinkTarget;
import io.tapdb.engine.follow.OriginBatch;
import io.tapdb.engine.follow.TaskOutcome;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The rows of links, and the writes that links make. Thread-safe; all may wait for the disk. */
public final class Links {
  private final DataSet replicated;
  private final DataSet local;
  private final Writes writes;

  Links(DataSet replicated, DataSet local, Writes writes) {
    this.replicated = replicated;
    this.local = local;
    this.writes = writes;
  }

  private DataSet setOf(LinkId id) {
    return id.local() ? local : replicated;
  }

  /** The mirrors and sources of all collections, those in {@code local} last. Cheap. */
  public List<CollectionLink> declared() {
    List<CollectionLink> links = new ArrayList<>();
    for (DataSet set : List.of(replicated, local)) {
      set.catalogs()
          .newest()
          .having(Trait.LINKED)
          .forEach(each -> links.addAll(LinkOptions.of(each)));
    }
    // those in a replica's databases get their documents from its origin
    ClusterRoles roles = replicated.catalogs().newest().cluster();
    links.removeIf(link -> roles.isReadOnly(link.target().database()));
    return links;
  }

  /** The row of a link; {@link LinkRow#fresh} if it has none. */
  public LinkRow row(LinkId id, ReadAt at) {
    try (ReadView view = setOf(id).readView(at)) {
      LinkRow row = LinkRows.read(view.snapshot(), id);
      return row == null ? LinkRow.fresh(id) : row;
    }
  }

  /** All rows, those of this node's own data last. */
  public List<LinkRow> rows(ReadAt at) {
    List<LinkRow> rows = new ArrayList<>();
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView view = set.readView(at)) {
        rows.addAll(LinkRows.all(view.snapshot(), set == local));
      }
    }
    return rows;
  }

  /** The data and catalog that a link writes to; to be closed soon. */
  public ReadView readView(LinkId id, ReadAt at) {
    return setOf(id).readView(at);
  }

  /** Plans and writes the next task of a batch. */
  public void follow(LinkTarget target, OriginBatch batch, WriteListener<TaskOutcome> listener) {
    follow(target, batch, false, listener);
  }

  /**
   * The same, or a task that skips what cannot be made.
   *
   * @param skip whether the task is only the next entry or document, without the changes of it that
   *     cannot be made; these are noted in the row, whose state does not matter
   */
  public void follow(
      LinkTarget target, OriginBatch batch, boolean skip, WriteListener<TaskOutcome> listener) {
    DataSet set = setOf(target.id());
    OwnOperation own = new OwnOperation();
    Reservation memory = set.lane().accounts().operations().open();
    WriteContext context = writes.context(new Writes.Call(own.charging(memory), false));
    FollowOrigin.Setting setting = new FollowOrigin.Setting(context, set.maxBytesAtOnce());
    FollowOrigin task = new FollowOrigin(target, batch, skip, setting);
    WriteListener<TaskOutcome> releasing =
        WriteListener.of(
            (outcome, at) -> {
              memory.close();
              listener.committed(outcome, at);
            },
            failure -> {
              memory.close();
              listener.failed(failure);
            });
    try {
      set.lane().submit(new StoppableTask<>(task, own), false, releasing);
    } catch (RuntimeException thrown) {
      memory.close();
      throw thrown;
    }
  }

  /**
   * Changes a row, or creates it, with an entry that does nothing else. The listener gets the new
   * row.
   *
   * @param change gets the row, or a fresh one; returns null to remove it; may be called several
   *     times, and may throw a {@link io.tapdb.document.TapdbException}
   */
  public void edit(LinkId id, UnaryOperator<LinkRow> change, WriteListener<LinkRow> listener) {
    submit(id, new EditRow(id, change), listener);
  }

  /** Submits any write to the data that a link writes to. */
  public <R> void submit(LinkId id, WriteTask<R> task, WriteListener<R> listener) {
    setOf(id).lane().submit(new StoppableTask<>(task, new OwnOperation()), false, listener);
  }
}
