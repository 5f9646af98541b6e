// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.update.DocumentRules;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.define.CopiedSearchIndexes;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.define.RenameCollection;
import io.tapdb.engine.define.TimeSeriesOptions;
import io.tapdb.engine.modify.SortedMeta;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.engine.write.WriteTask;
import java.util.List;
import java.util.UUID;

/**
 * {@code $out}: collects the rows in a collection that no user sees, with the options and indexes
 * of the target, and then lets it take the target's place. That is one entry of the log, so readers
 * see either the old content or all of the new one, whatever happens.
 */
public sealed class OutRun extends OutputRun<Doc> permits CappedCopyRun {
  private final Namespace target;
  private final Value series;
  private final Namespace collected;
  private final UUID uuid;
  private final WriteContext context;
  private final UnfinishedOutputs unfinished;
  private TargetDefinition definition;

  /**
   * A run that has not begun.
   *
   * @param target the collection to replace
   * @param series the option {@code timeseries} of the stage, which may be nullish
   */
  public OutRun(
      Environment environment,
      Namespace target,
      Value series,
      Rows rows,
      WriteContext context,
      UnfinishedOutputs unfinished,
      WriteListener<Boolean> listener) {
    super(environment, rows, listener);
    this.target = target;
    this.series =
        series.isNullish() ? Value.MISSING : Value.of(TimeSeriesOptions.stored("$out", series));
    this.uuid = context.uuids().get();
    this.collected = Namespace.unfinishedOutput(target.database(), uuid);
    this.context = context;
    this.unfinished = unfinished;
  }

  @Override
  public void start() {
    unfinished.begin(uuid);
    submit(
        this::create,
        (made, at) -> {
          definition = made;
          proceed();
        });
  }

  /** What the new collection is like; throws if it may not take that name. */
  TargetDefinition definitionOf(Namespace name, ReadView view) {
    return TargetDefinition.of(name, series, view);
  }

  private WriteTask.Planned<TargetDefinition> create(ReadView view) {
    TargetDefinition wanted = definitionOf(target, view);
    view.catalog().refuseOtherCase(target);
    PlanBuilder plan = new PlanBuilder(view);
    if (wanted.isNew()) {
      CreateCollection.createInternal(plan, collected, wanted.options(), uuid);
    } else {
      CreateCollection.createCopy(plan, collected, wanted.options(), uuid);
    }
    for (Doc index : wanted.indexes()) {
      plan.define(
          collected.database(),
          uuid,
          new DocWriter().put("createIndexes", collected.collection()).copyAll(index).build());
    }
    new CopiedSearchIndexes(plan, uuid).align(wanted.searchIndexes());
    return new WriteTask.Planned<>(plan.build(), wanted);
  }

  @Override
  Doc prepare(Doc row) {
    return DocumentRules.forInsert(row, context.ids(), context.timestamps(), WriteContext.LIMITS);
  }

  @Override
  WriteTask<Written> write(List<Doc> documents) {
    return view -> {
      PlanBuilder plan = new PlanBuilder(view);
      CollectionEntry collection = collection(view);
      int taken = 0;
      while (taken < documents.size() && !plan.endsPart()) {
        insert(
            plan,
            collection,
            SortedMeta.of(collection, documents.get(taken++), context.operation()));
      }
      return new WriteTask.Planned<>(plan.build(), new Written(taken, 0, null));
    };
  }

  private CollectionEntry collection(ReadView view) {
    CollectionEntry collection = view.catalog().find(uuid);
    if (collection == null) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND,
          "the results for " + target + " were dropped with its database; run $out again");
    }
    return collection;
  }

  /** Errors name the target, because users do not know the other collection. */
  private void insert(PlanBuilder plan, CollectionEntry collection, Doc document) {
    context.validate(collection, target, null, document);
    try {
      plan.insert(collection, document);
    } catch (TapdbException refused) {
      String message = refused.getMessage().replace(collected.toString(), target.toString());
      throw new TapdbException(refused.code(), message, refused.details());
    }
  }

  @Override
  void written(Written outcome) {
    monitor().inserted(outcome.taken());
  }

  @Override
  void finish() {
    submit(
        this::replace,
        (replaced, at) -> {
          unfinished.end(uuid);
          succeed();
        });
  }

  private WriteTask.Planned<Boolean> replace(ReadView view) {
    collection(view);
    definition.check(target, definitionOf(target, view));
    return new RenameCollection(collected, target, true).plan(view);
  }

  @Override
  void cleanUp() {
    unfinished.discard(collected, uuid);
  }
}
