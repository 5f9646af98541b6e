// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WritePlan;
import io.tapdb.engine.write.WriteTask;

/** Creates a view; returns false if it already existed. */
public final class CreateView implements WriteTask<Boolean> {
  private final Namespace namespace;
  private final Doc options;

  /**
   * Creates the request.
   *
   * @param options from the user; validated here
   */
  public CreateView(Namespace namespace, Doc options, DefinitionParser parser) {
    this.namespace = namespace;
    this.options = ViewOptions.check(namespace, ViewOptions.effective(options));
    if (namespace.isSystem()) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, "View name cannot start with 'system.': " + namespace);
    }
    parser.checkView(this.options);
  }

  /** Whether the options of {@code create} are those of a view. */
  public static boolean isAsked(Doc options) {
    return options.has(ViewEntry.VIEW_ON) || options.has(ViewEntry.PIPELINE);
  }

  @Override
  public Planned<Boolean> plan(ReadView readView) {
    if (readView.find(namespace) != null) {
      throw new TapdbException(
          ErrorCode.NAMESPACE_EXISTS, "namespace " + namespace + " already exists as a collection");
    }
    ViewEntry present = readView.catalog().view(namespace);
    if (present == null) {
      readView.catalog().refuseOtherCase(namespace);
      return new Planned<>(define(readView, "create", namespace, options), true);
    }
    if (BsonOrder.compare(present.options(), options) != 0) {
      throw exists(present);
    }
    return new Planned<>(PlanBuilder.nothing(readView), false);
  }

  static TapdbException exists(ViewEntry view) {
    return new TapdbException(
        ErrorCode.NAMESPACE_EXISTS,
        "namespace "
            + view.namespace()
            + " already exists as a view with the options "
            + view.options());
  }

  /**
   * The plan that stores the whole definition of a view.
   *
   * @param command {@code create} or {@code collMod}
   */
  static WritePlan define(ReadView readView, String command, Namespace view, Doc options) {
    PlanBuilder plan = new PlanBuilder(readView);
    Doc logged = new DocWriter().put(command, view.collection()).copyAll(options).build();
    plan.define(view.database(), null, logged);
    ViewGraph.check(plan.catalog(), view);
    return plan.build();
  }
}
