// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.List;

/** Makes a collection capped. Documents beyond its size must be deleted afterwards. */
public final class ConvertToCapped implements WriteTask<Boolean> {
  /** What says how documents are compared, checked and counted, not where they come from or go. */
  private static final List<String> COPIED =
      List.of(
          "max",
          Collation.FIELD,
          Validator.OPTION,
          Validator.LEVEL,
          Validator.ACTION,
          EngineOptions.OWN,
          EngineOptions.OF_INDEXES);

  private final Namespace namespace;
  private final Doc options;

  /**
   * Creates the request.
   *
   * @param size the maximum size in bytes, validated here
   */
  public ConvertToCapped(Namespace namespace, Value size) {
    this.namespace = namespace;
    this.options = limit(size);
  }

  /** The options that cap a collection to a size, which is validated. */
  public static Doc limit(Value size) {
    if (!size.isNumber() || Numbers.toOption(size) <= 0) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "'size' must be a positive number of bytes");
    }
    return CollectionOptions.check(new DocWriter().put("capped", true).put("size", size).build());
  }

  /** The options of a copy of a collection that has this {@link #limit}. */
  public static Doc ofCopy(CollectionEntry source, Doc limit) {
    DocWriter options = new DocWriter().copyAll(limit);
    COPIED.forEach(name -> options.put(name, source.options().get(name)));
    return CollectionOptions.check(options.build());
  }

  /** The collection to convert or copy, which must exist. */
  public static CollectionEntry source(Namespace namespace, ReadView view) {
    CollectionEntry source = view.find(namespace);
    if (source == null) {
      view.catalog().refuseView(namespace);
      throw new TapdbException(
          ErrorCode.NAMESPACE_NOT_FOUND, "source collection " + namespace + " does not exist");
    }
    if (source.isTimeSeries()) {
      throw new TapdbException(
          ErrorCode.COMMAND_NOT_SUPPORTED_ON_VIEW,
          namespace + " is a time series collection, which cannot be capped");
    }
    return source;
  }

  @Override
  public Planned<Boolean> plan(ReadView view) {
    CollectionEntry collection = source(namespace, view);
    PlanBuilder plan = new PlanBuilder(view);
    Doc command =
        new DocWriter()
            .put("collMod", namespace.collection())
            .put("options", CollectionOptions.with(collection.options(), options))
            .build();
    plan.define(
        namespace.database(),
        collection.uuid(),
        command,
        new DocWriter().put("options", collection.options()).build());
    return new Planned<>(plan.build(), true);
  }
}
