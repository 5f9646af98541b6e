// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.validation;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ParseCost;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.schema.ReportBudget;
import java.util.stream.Stream;

/** The parsed validation options of a collection. Immutable and thread-safe. */
public final class Validator {
  /** The option with the filter that documents must match. */
  public static final String OPTION = "validator";

  /** The option that says which writes are checked. */
  public static final String LEVEL = "validationLevel";

  /** The option that says whether an invalid document is refused or only logged. */
  public static final String ACTION = "validationAction";

  /** The action that both refuses and logs. */
  public static final String ERROR_AND_LOG = "errorAndLog";

  private final Filter filter;

  /** The same conditions as the user wrote them, for explanations. */
  private final Clause root;

  private final Operation operation;
  private final boolean moderate;
  private final boolean warns;
  private final boolean logs;

  /**
   * Parses the options of a collection that has a validator.
   *
   * @throws TapdbException if the filter is not valid
   */
  public Validator(Doc options, ParseContext context) {
    Value text = options.get(OPTION);
    context.cost().add(2 * ParseCost.of(text));
    this.filter = Filters.parse(text.doc(), context);
    this.root = new ClauseParser(context).document(text.doc());
    this.operation = context.operation();
    this.moderate = is(options, LEVEL, "moderate");
    this.warns = is(options, ACTION, "warn");
    this.logs = warns || is(options, ACTION, ERROR_AND_LOG);
  }

  /** Whether the documents of a collection with these options are checked. */
  public static boolean isActive(Doc options) {
    return !options.isEmpty() && options.has(OPTION) && !is(options, LEVEL, "off");
  }

  /** Whether two definitions of a collection admit the same writes. */
  public static boolean isSame(Doc options, Doc other) {
    return Stream.of(OPTION, LEVEL, ACTION)
        .allMatch(name -> options.get(name).sameBytes(other.get(name)));
  }

  private static boolean is(Doc options, String name, String setting) {
    return options.get(name).isString() && options.get(name).string().equals(setting);
  }

  /** Whether an invalid document is logged. */
  public boolean logs() {
    return logs;
  }

  /** Whether an invalid document is stored all the same. */
  public boolean onlyWarns() {
    return warns;
  }

  /**
   * Whether a write passes.
   *
   * @param before the document that it changes, or null for a new one
   */
  public boolean admits(Doc before, Doc after) {
    return accepts(after) || (moderate && before != null && !accepts(before));
  }

  /** Whether a document is valid; one on which an expression fails is not. */
  public boolean accepts(Doc document) {
    try {
      return filter.matches(document);
    } catch (TapdbException failed) {
      // unless the request has been stopped, or is short of memory
      operation.checkForInterrupt();
      if (failed.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT) {
        throw failed;
      }
      return false;
    }
  }

  /**
   * The {@code errInfo} for a document that is not valid.
   *
   * @param bytes roughly its largest size; what does not fit is left out
   */
  public Doc explain(Doc document, int bytes) {
    ReportBudget budget = new ReportBudget(bytes);
    DocWriter out = new DocWriter().put("failingDocumentId", budget.fit(document.get("_id")));
    root.explain(document, false, new Clause.Report(out.open("details"), budget, operation));
    if (budget.isTruncated()) {
      out.put("truncated", true);
    }
    return out.close().build();
  }
}
