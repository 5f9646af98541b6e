// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.image.PreImages;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WritePlan;
import io.tapdb.engine.write.WriteTask;

/**
 * Changes a view, or options of a collection or of one of its indexes; returns the old and new
 * values as shown by {@code collMod}.
 */
public final class ModifyCollection implements WriteTask<Doc> {
  private final Namespace namespace;
  private final Doc changes;
  private final DefinitionParser parser;
  private final UniqueConversion.Scan scan;

  /**
   * Creates the request.
   *
   * @param changes the fields of the command that say what to change
   */
  public ModifyCollection(
      Namespace namespace, Doc changes, DefinitionParser parser, Operation operation) {
    this.namespace = namespace;
    this.changes = LinkChecks.normalized(namespace, LinkOptions.decoded(changes), parser);
    this.parser = parser;
    this.scan = new UniqueConversion.Scan(operation);
  }

  @Override
  public Planned<Doc> plan(ReadView readView) {
    ViewEntry view = readView.catalog().view(namespace);
    if (view != null) {
      return new Planned<>(changeView(readView, view), Doc.EMPTY);
    }
    CollectionEntry collection = readView.find(namespace);
    if (collection == null) {
      throw new TapdbException(ErrorCode.NAMESPACE_NOT_FOUND, "ns does not exist: " + namespace);
    }
    boolean dryRun = isDryRun();
    DocWriter command = new DocWriter().put("collMod", namespace.collection());
    DocWriter answer = new DocWriter();
    DocWriter before = new DocWriter().put("options", collection.options());
    DocWriter options = new DocWriter();
    FieldCursor field = changes.fields();
    while (field.next()) {
      switch (field.name()) {
        case "index" -> {
          IndexChange asked = IndexChange.parse(field.value());
          IndexEntry index = asked.find(collection);
          before.put("index", index.spec());
          UniqueConversion unique = new UniqueConversion(collection, index, readView, scan);
          Doc spec = unique.apply(asked.apply(index, answer), asked, answer);
          TimeSeriesIndexes.check(collection, spec);
          command.put("index", spec);
        }
        case "dryRun" -> {}
        default -> takeOption(collection, field, options);
      }
    }
    Doc changed = options.build();
    PlanBuilder plan = new PlanBuilder(readView);
    if (!changed.isEmpty()) {
      Doc all = changedOptions(collection.options(), changed);
      RetentionOptions.checkChange(collection, all);
      TimeSeriesOptions.checkPlace(namespace, all);
      LinkGraph.checkChange(readView, plan, collection, all);
      command.put("options", all);
    }
    plan.define(namespace.database(), collection.uuid(), command.build(), before.build());
    TimeSeriesIndexes.checkForSources(plan.catalog().find(collection.uuid()));
    return dryRun
        ? new Planned<>(PlanBuilder.nothing(readView), Doc.EMPTY)
        : new Planned<>(plan.build(), answer.build());
  }

  /** Adds what a field of the command changes in the options of the collection. */
  private static void takeOption(CollectionEntry collection, FieldCursor field, DocWriter options) {
    switch (field.name()) {
      case TimeSeriesOptions.OPTION ->
          options.put(field.name(), TimeSeriesOptions.changed(collection, field.value()));
      case TimeSeriesOptions.MIXED_TYPES -> TimeSeriesOptions.require(collection, field.name());
      case LinkOptions.MIRROR, LinkOptions.SOURCES, LinkOptions.WRITABLE -> options.copy(field);
      case Retention.DISCARD, Retention.MAX_DOCUMENT_BYTES -> options.copy(field);
      case Retention.ALLOW_DELETE, Retention.ALLOW_PURGE, Retention.EXPIRY_SWITCH ->
          options.copy(field);
      case "cappedSize" -> options.put("size", capped(collection, field.value()));
      case "cappedMax" -> options.put("max", capped(collection, field.value()));
      case ViewEntry.VIEW_ON, ViewEntry.PIPELINE ->
          throw new TapdbException(
              ErrorCode.INVALID_OPTIONS, "option only supported on a view: " + field.name());
      case CollectionEntry.EXPIRY ->
          options.put(field.name(), RetentionOptions.changedExpiry(field.value()));
      case PreImages.OPTION, Validator.OPTION, Validator.LEVEL, Validator.ACTION ->
          options.copy(field);
      default ->
          throw new TapdbException(
              ErrorCode.INVALID_OPTIONS,
              "the option '" + field.name() + "' of collMod is not supported");
    }
  }

  private boolean isDryRun() {
    boolean asked = OptionType.isSet("collMod.dryRun", changes.get("dryRun"));
    Value index = changes.get("index");
    if (asked && !(index.isDocument() && !index.doc().get(UniqueConversion.UNIQUE).isNullish())) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "'dryRun' is only for making an index unique");
    }
    return asked;
  }

  private Doc changedOptions(Doc present, Doc changed) {
    if (Validator.isSame(changed, Doc.EMPTY)) {
      return CollectionOptions.with(present, changed);
    }
    Doc options = CollectionOptions.with(ValidationOptions.withDefaults(present), changed);
    ValidationOptions.checkValidator(namespace, options, parser);
    return options;
  }

  private WritePlan changeView(ReadView readView, ViewEntry view) {
    Doc options = ViewOptions.check(namespace, CollectionOptions.merged(view.options(), changes));
    parser.checkView(options);
    return CreateView.define(readView, "collMod", namespace, options);
  }

  /** As in MongoDB, a time series collection ignores the limit. */
  private static Value capped(CollectionEntry collection, Value limit) {
    if (collection.isTimeSeries()) {
      return Value.MISSING;
    }
    if (!collection.isCapped()) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "Collection must be capped to change its size");
    }
    return limit;
  }
}
