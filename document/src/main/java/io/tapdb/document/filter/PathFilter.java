// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.geo.GeoRegion;
import java.util.List;

/** A leaf of a filter: a test of the values at one path, or its negation. */
public final class PathFilter implements Filter {
  /** Longer arguments are compared only as they are written. */
  private static final int SHORT_BYTES = 256;

  private final FieldPath path;
  private final PathWalk walk;
  final WorkMeter meter;
  private final ValueMatcher test;
  private final boolean negated;

  PathFilter(FieldPath path, ValueMatcher test, boolean negated, WorkMeter meter) {
    this.meter = meter;
    this.path = path;
    this.walk = new PathWalk(path, meter);
    this.test = test;
    this.negated = negated;
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    return walk.any(document, test, negated ? null : position) != negated;
  }

  @Override
  public int[] matching(Batch batch) {
    boolean compares = test.outcomes() != 0;
    Intervals bounds = compares && !negated ? intervals() : null;
    Interval span = bounds == null ? null : bounds.span();
    if (span != null && !batch.mayHave(path, span.low(), span.high())) {
      return Selections.none();
    }
    return Selections.marked(VectorTest.accepted(batch, path, test), !negated);
  }

  public FieldPath path() {
    return path;
  }

  ValueMatcher test() {
    return test;
  }

  /** The filter that matches all other documents. */
  public PathFilter opposite() {
    return new PathFilter(path, test, !negated, meter);
  }

  /** Whether it has the same test, negated or not. */
  boolean testsLike(PathFilter other) {
    return isWrittenLike(other) || (acceptsAllOf(other) && other.acceptsAllOf(this));
  }

  /** Whether the other matches wherever this does; a denial means nothing. */
  boolean implies(PathFilter other) {
    if (negated != other.negated || !path.text().equals(other.path.text())) {
      return false;
    }
    meter.pass(argument().length());
    return isWrittenLike(other) || (negated ? acceptsAllOf(other) : other.acceptsAllOf(this));
  }

  /** Other constants may mean the same: 1 and 1.0, a list in another order, or by a collation. */
  private boolean acceptsAllOf(PathFilter other) {
    Intervals mine = acceptedValues();
    Intervals others = mine == null ? null : other.acceptedValues();
    return others != null && mine.cover(others);
  }

  /** All that a short comparison or list accepts; null if intervals do not tell. */
  private Intervals acceptedValues() {
    boolean compares =
        test instanceof Equality
            || (test instanceof Comparison && !test.acceptsAnyArray())
            || (test instanceof InList list && list.patterns().isEmpty());
    Intervals values = compares && argument().length() <= SHORT_BYTES ? test.intervals() : null;
    return values != null && values.isExact() ? values : null;
  }

  private boolean isWrittenLike(PathFilter other) {
    Value sole = soleValue();
    if (sole != null) {
      Value ofOther = other.soleValue();
      return ofOther != null && sole.sameBytes(ofOther);
    }
    return operator().equals(other.operator())
        && argument().sameBytes(other.argument())
        && test.siblingOperators().toString().equals(other.test.siblingOperators().toString());
  }

  /** The value of an equality, or of a list that only repeats one; null for any other test. */
  private Value soleValue() {
    if (!(test instanceof InList list) || !list.patterns().isEmpty()) {
      return test instanceof Equality ? argument() : null;
    }
    Value first = null;
    for (FieldCursor each = argument().doc().fields(); each.next(); ) {
      if (first != null && !first.sameBytes(each.value())) {
        return null;
      }
      first = each.value();
    }
    return first;
  }

  /** An {@code $elemMatch} with that filter at the same path. */
  PathFilter withElements(Filter ofElements) {
    Value argument = Value.of(Filters.describe(ofElements));
    return new PathFilter(path, new ElemMatchObject(argument, ofElements, meter), false, meter);
  }

  /** The branches of a list whose values and patterns need different indexes; otherwise none. */
  List<Filter> byKindOfIndex() {
    return !negated && test instanceof InList list
        ? list.byKindOfIndex().stream()
            .<Filter>map(part -> new PathFilter(path, part, false, meter))
            .toList()
        : List.of();
  }

  PathFilter at(FieldPath other) {
    return new PathFilter(other, test, negated, meter);
  }

  /** The name of the operator, without any negation. */
  public String operator() {
    return test.operator();
  }

  /** The argument of the operator. */
  public Value argument() {
    return test.argument();
  }

  /** Whether it compares its argument by a collation other than the simple one. */
  public boolean usesCollation() {
    return test.usesCollation();
  }

  /** Whether it matches the documents in which no value passes the operator. */
  public boolean isNegated() {
    return negated;
  }

  /** The bounds in an index without arrays on the path; null when there are none. */
  public Intervals scalarIntervals() {
    return negated ? test.negatedIntervals() : test.intervals();
  }

  /** The same for patterns, if exactly one of index and filter has a collation; or null. */
  public Intervals patternIntervals() {
    Intervals accepted = test.patternIntervals();
    return negated && accepted != null ? accepted.complement() : accepted;
  }

  /** The bounds in any index on the path; null when there are none. */
  public Intervals intervals() {
    return withArrays(scalarIntervals());
  }

  /** What remains of the {@link #scalarIntervals} if there may be arrays on the path. */
  public Intervals withArrays(Intervals intervals) {
    if (intervals == null) {
      return null;
    }
    if (negated) {
      // for a.0 an array in position 0 is tested as a whole, but the index has its elements;
      // for a.b an array without documents meets any negation, and has the key null
      if (hasNumber() || (path.size() > 1 && !intervals.contains(Value.NULL))) {
        return null;
      }
      // so does an empty array, whose key is undefined
      return intervals.isExact() ? intervals.with(Value.UNDEFINED) : intervals;
    }
    if (test.acceptsAnyArray()) {
      return hasNumber() ? null : Intervals.ALL;
    }
    // a.0 is also the field "0" of documents in the array a; if it is missing, no index key says so
    return hasNumber() && intervals.contains(Value.NULL) ? null : intervals;
  }

  private boolean hasNumber() {
    return firstNumber() < path.size();
  }

  /** The index of the first numeric part after the first part, or the number of parts. */
  private int firstNumber() {
    int part = 1;
    while (part < path.size() && FieldPath.arrayIndex(path.part(part)) < 0) {
      part++;
    }
    return part;
  }

  /** The value that this path must equal, or null when this is not an equality. */
  public Value equality() {
    return !negated && test instanceof Equality equality ? equality.argument() : null;
  }

  /** The region in which a shape at this path must be, or null. */
  public GeoRegion geo() {
    return !negated && test instanceof GeoMatcher geo ? geo.region() : null;
  }

  /** The filter that at least one document in the array at this path must match, or null. */
  public Filter elementFilter() {
    return negated ? null : test.elementFilter();
  }

  @Override
  public void addDependencies(Dependencies needed) {
    List<String> parts = path.parts();
    needed.add(String.join(".", parts.subList(0, firstNumber())));
  }

  @Override
  public void describe(DocWriter into) {
    into.open(path.text());
    if (negated) {
      into.open("$not");
    }
    into.put(test.operator(), test.argument());
    List<Value> companions = test.siblingOperators();
    for (int i = 0; i < companions.size(); i += 2) {
      into.put(companions.get(i).string(), companions.get(i + 1));
    }
    if (negated) {
      into.close();
    }
    into.close();
  }

  /** The shape: path and operator, and whether the constant gives index bounds. */
  @Override
  public void shape(StringBuilder into) {
    into.append(path.text().length()).append(':').append(path.text());
    into.append(negated ? '!' : ' ').append(test.operator());
    Intervals intervals = intervals();
    into.append(intervals == null ? '*' : intervals.isExact() ? '=' : '~');
    if (intervals != null && intervals.contains(Value.NULL)) {
      into.append('0');
    }
    if (test.accepts(Value.MISSING, null)) {
      into.append('?');
    }
    if (elementFilter() != null) {
      into.append('[');
      elementFilter().shape(into);
      into.append(']');
    }
  }
}
