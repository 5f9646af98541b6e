// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.WouldBlock;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.And;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Implication;
import io.tapdb.document.filter.Or;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.engine.index.io.DeepStack;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** The condition that the documents in a partial index meet. Immutable and thread-safe. */
public final class PartialFilter {
  /** Its name in the specification of an index. */
  public static final String OPTION = "partialFilterExpression";

  private static final int MAX_DEPTH = 4;

  /** Enough to compare two filters of a hundred conditions, in some milliseconds. */
  private static final int MAX_PROOF_CHECKS = 300;

  /** Of a collation's sort key, or of a shape. */
  private static final int LIBRARY_WORK_PER_BYTE = 32;

  private static final Set<String> OPERATORS =
      Set.of(
          "$eq",
          "$gt",
          "$gte",
          "$lt",
          "$lte",
          "$in",
          "$exists",
          "$type",
          "$geoWithin",
          "$geoIntersects");

  private final Filter filter;
  private final Collation collation;
  private final List<String> fields;

  /** All operations share the filter, so its conditions cannot meter their calls of ICU and S2. */
  private final int workPerByte;

  private PartialFilter(Filter filter, Collation collation) {
    this.collation = collation;
    this.filter = filter;
    this.workPerByte = !collation.isSimple() || isGeospatial(filter) ? LIBRARY_WORK_PER_BYTE : 0;
    this.fields =
        Filters.dependencies(filter).paths().stream()
            .map(path -> FieldPath.of(path).first())
            .distinct()
            .toList();
  }

  /**
   * Parses the option.
   *
   * @throws TapdbException when it is no filter, or has an operator that is not allowed here
   */
  public static PartialFilter of(Value option, Collation collation) {
    if (!option.isDocument()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "The field '" + OPTION + "' must be an object, but got " + BsonTypes.name(option.type()));
    }
    // no allowed operator depends on the time or on chance
    ParseContext context = new ParseContext(Operation.UNSTOPPABLE, 0, new SplittableRandom(0));
    Filter filter =
        Filters.parse(option.doc(), context.forIndex().withCollation(collation.forStored()));
    check(filter, 0);
    return new PartialFilter(filter, collation);
  }

  private static void check(Filter filter, int depth) {
    if (depth >= MAX_DEPTH) {
      throw KeyPatterns.refused(OPTION + " depth may not exceed " + MAX_DEPTH);
    }
    if (filter instanceof And || filter instanceof Or) {
      filter.children().forEach(child -> check(child, depth + 1));
    } else if (filter != Always.TRUE && !isAllowed(filter)) {
      Doc shown = Filters.describe(filter);
      throw new TapdbException(
          shown.has("$expr") ? ErrorCode.QUERY_FEATURE_NOT_ALLOWED : ErrorCode.CANNOT_CREATE_INDEX,
          "Expression not supported in partial index: " + shown);
    }
  }

  private static boolean isGeospatial(Filter part) {
    return part instanceof PathFilter leaf
        ? leaf.geo() != null
        : part.children().stream().anyMatch(PartialFilter::isGeospatial);
  }

  private static boolean isAllowed(Filter filter) {
    return filter instanceof PathFilter leaf
        && !leaf.isNegated()
        && (leaf.geo() == null
            ? OPERATORS.contains(leaf.operator())
            : !leaf.geo().needsNewFormat());
  }

  /** Whether two options, which may be missing, evidently choose the same documents. */
  public static boolean areEquivalent(Value one, Value other) {
    if (one.isMissing() || other.isMissing()) {
      return one.isMissing() && other.isMissing();
    }
    if (one.sameBytes(other)) {
      return true;
    }
    Filter first = of(one, Collation.SIMPLE).filter;
    Filter second = of(other, Collation.SIMPLE).filter;
    WorkMeter limited = new WorkMeter(Operation.UNSTOPPABLE);
    limited.limit(MAX_PROOF_CHECKS);
    Implication rules = new Implication(true, limited);
    try {
      return rules.holds(first, second) && rules.holds(second, first);
    } catch (WouldBlock notEvident) {
      return false;
    }
  }

  public Filter filter() {
    return filter;
  }

  /** Whether a document is in the index; the work is counted condition by condition. */
  public boolean matches(Doc document, KeyMeter meter) {
    if (meter.mayRefuse() && !collation.isSimple()) {
      fields.forEach(name -> collation.checkMarks(document.get(name)));
    }
    try {
      WorkMeter work = meter.work();
      return work.call(libraryWork(document), () -> matches(filter, document, work));
    } catch (TapdbException failed) {
      if (meter.mayRefuse() || failed.code() != ErrorCode.BAD_VALUE) {
        throw failed;
      }
      // a regular expression has run out of stack on a document that was accepted
      return DeepStack.get(() -> matches(filter, document, WorkMeter.NONE));
    }
  }

  private long libraryWork(Doc document) {
    return workPerByte == 0
        ? 0
        : workPerByte * fields.stream().mapToLong(name -> document.get(name).length()).sum();
  }

  private static boolean matches(Filter part, Doc document, WorkMeter work) {
    if (!(part instanceof And || part instanceof Or)) {
      work.pass(document.length());
      return part.matches(document);
    }
    boolean decisive = part instanceof Or;
    for (Filter child : part.children()) {
      if (matches(child, document, work) == decisive) {
        return decisive;
      }
    }
    return !decisive;
  }

  /** Whether it certainly decides alike for both versions of a document. */
  public boolean isSameFor(Doc before, Doc after) {
    for (String name : fields) {
      if (!before.get(name).sameBytes(after.get(name))) {
        return false;
      }
    }
    return true;
  }
}
