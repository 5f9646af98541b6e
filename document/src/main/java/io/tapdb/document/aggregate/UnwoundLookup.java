// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.Rows;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.PathFilter;
import java.util.List;

/**
 * A {@code $lookup} and the {@code $unwind} of its result as one stage. The array is never built,
 * so a row can be joined with any number of documents.
 *
 * @param wanted what the joined documents must match besides
 */
record UnwoundLookup(Lookup lookup, Unwind unwind, Filter wanted) implements Stage {
  @Override
  public Rows apply(Rows input, StageContext context) {
    return new TransformedRows(input, context.operation()) {
      private final Lookup.Run run = lookup.start(wanted, context);
      private Doc row;
      private Rows matches;
      private long index;

      @Override
      public Doc next() {
        while (matches != null || join()) {
          Doc found = matches.next();
          if (found != null) {
            step();
            return unwind.withElement(row, ValueLimits.checkNesting(Value.of(found)), index++);
          }
          closeMatches();
          if (index == 0 && unwind.preserves()) {
            return unwind.withoutElements(
                FieldEdit.set(row, unwind.path(), Value.array(Doc.EMPTY)));
          }
        }
        return null;
      }

      private boolean join() {
        Doc next = pull();
        row = next == null ? null : next.compact();
        index = 0;
        memory().resize(row == null ? 0 : row.length());
        matches = row == null ? null : run.matches(row);
        return row != null;
      }

      private void closeMatches() {
        if (matches != null) {
          matches.close();
          matches = null;
        }
      }

      @Override
      public void close() {
        closeMatches();
        run.close();
        super.close();
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return lookup.addDependencies(needed);
  }

  @Override
  public boolean keeps(String path) {
    return lookup.keeps(path) && unwind.keeps(path);
  }

  @Override
  public FieldPath impliedAt(PathFilter condition) {
    return unwind.keeps(condition.path().text()) ? lookup.impliedAt(condition) : null;
  }

  @Override
  public List<String> replacedFields() {
    return lookup.replacedFields();
  }

  @Override
  public Doc describe() {
    return new DocWriter()
        .open("$lookup")
        .copyAll(lookup.describe().get("$lookup").doc())
        .put("unwinding", unwind.describe().get("$unwind"))
        .put("matching", wanted == Always.TRUE ? Value.MISSING : Value.of(Filters.describe(wanted)))
        .close()
        .build();
  }
}
