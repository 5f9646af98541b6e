// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.validation;

import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.schema.ReportBudget;
import io.tapdb.document.schema.Schema;
import io.tapdb.document.schema.SchemaReport;
import java.util.List;

/** One operator of a validator, as the user wrote it. Immutable. */
interface Clause {
  /** Where reasons are written: the open document of {@code out}. */
  record Report(DocWriter out, ReportBudget budget, Operation operation) {}

  boolean matches(Doc document);

  /**
   * Writes why this part makes a document invalid.
   *
   * @param negated whether that is because it matches, under {@code $not} or {@code $nor}
   */
  void explain(Doc document, boolean negated, Report report);

  /** Whether this part is a reason; one that cannot be evaluated always is. */
  default boolean isBroken(Doc document, boolean negated, Report report) {
    try {
      return matches(document) == negated;
    } catch (TapdbException failed) {
      report.operation().checkForInterrupt();
      return true;
    }
  }

  /** A part that has no further clauses. */
  interface Leaf extends Clause {
    Filter filter();

    @Override
    default boolean matches(Doc document) {
      return filter().matches(document);
    }
  }

  /** {@code $and}, {@code $or} or {@code $nor}. */
  record Combination(String name, List<Clause> clauses) implements Clause {
    @Override
    public boolean matches(Doc document) {
      boolean decisive = !name.equals("$and");
      for (Clause each : clauses) {
        if (each.matches(document) == decisive) {
          return name.equals("$or");
        }
      }
      return !name.equals("$or");
    }

    @Override
    public void explain(Doc document, boolean negated, Report report) {
      boolean inner = negated != name.equals("$nor");
      DocWriter out = report.out();
      out.put("operatorName", name).openArray(inner ? "clausesSatisfied" : "clausesNotSatisfied");
      for (int i = 0; i < clauses.size(); i++) {
        int index = i;
        Clause clause = clauses.get(i);
        if (clause.isBroken(document, inner, report)) {
          report
              .budget()
              .entry(
                  () -> {
                    out.addOpen().put("index", index).open("details");
                    clause.explain(document, inner, report);
                    out.close().close();
                  });
        }
      }
      out.close();
    }
  }

  /** {@code $not}. */
  record Negation(Clause clause) implements Clause {
    @Override
    public boolean matches(Doc document) {
      return !clause.matches(document);
    }

    @Override
    public void explain(Doc document, boolean negated, Report report) {
      report.out().put("operatorName", "$not").open("details");
      report.budget().entry(() -> clause.explain(document, !negated, report));
      report.out().close();
    }
  }

  /** {@code $jsonSchema}. */
  record JsonSchema(Filter filter, Schema schema) implements Leaf {
    @Override
    public void explain(Doc document, boolean negated, Report report) {
      DocWriter out = report.out().put("operatorName", "$jsonSchema");
      if (negated) {
        out.put("reason", "schema matched");
        return;
      }
      new SchemaReport(out, report.budget(), new Variables(report.operation()))
          .write("schemaRulesNotSatisfied", schema, Value.of(document));
    }
  }

  /** {@code $expr} or another operator that is about the whole document. */
  record Whole(Filter filter, Doc text) implements Leaf {
    @Override
    public void explain(Doc document, boolean negated, Report report) {
      DocWriter out = report.out().put("operatorName", text.firstName());
      out.put("specifiedAs", report.budget().fit(Value.of(text)));
      if (text.firstName().startsWith("$always")) {
        out.put("reason", "expression always evaluates to " + negated);
        return;
      }
      try {
        boolean result = filter.matches(document);
        out.put("reason", negated ? "expression did match" : "expression did not match");
        out.put("expressionResult", result);
      } catch (TapdbException failed) {
        report.operation().checkForInterrupt();
        out.put("reason", "failed to evaluate aggregation expression").open("details");
        out.put("code", failed.code().code()).put("codeName", failed.code().codeName());
        out.put("errmsg", report.budget().fit(Value.of(failed.getMessage()))).close();
      }
    }
  }
}
