// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** {@code $in}: matches any of several values, or strings that match any of several patterns. */
final class InList implements ValueMatcher {
  private final Value argument;
  private final WorkMeter meter;
  private final Collation collation;

  /** The comparable forms of the values. */
  private final List<Value> sorted;

  private final RegexMatcher[] patterns;

  /** Null unless null is listed. */
  private final Nulls nulls;

  InList(Value argument, List<Value> values, List<RegexMatcher> patterns, FilterParser parser) {
    Collation collation = parser.collation();
    this.meter = parser.meter();
    this.collation = collation.forOperand(argument);
    this.argument = argument;
    List<Value> comparable = new ArrayList<>(values.size());
    for (Value value : values) {
      meter.pass(value.length());
      if (!value.isNullish()) {
        comparable.add(parser.comparable(value));
      }
    }
    this.sorted = ListedValues.of(comparable, meter.counting(BsonOrder.COMPARATOR));
    this.patterns = patterns.toArray(new RegexMatcher[0]);
    this.nulls = comparable.size() < values.size() ? Nulls.of(parser) : null;
  }

  /** Only the patterns of a list, or only its values. */
  private InList(InList whole, boolean ofPatterns) {
    DocWriter written = DocWriter.array();
    whole.meter.pass(whole.argument.length());
    whole.argument.doc().values().stream()
        .filter(value -> (value.type() == BsonTypes.REGEX) == ofPatterns)
        .forEach(written::add);
    this.argument = written.buildArray();
    this.meter = whole.meter;
    this.collation = ofPatterns ? Collation.SIMPLE : whole.collation;
    this.sorted = ofPatterns ? List.of() : whole.sorted;
    this.patterns = ofPatterns ? whole.patterns : new RegexMatcher[0];
    this.nulls = ofPatterns ? null : whole.nulls;
  }

  /** Strings with a collation and patterns need different indexes: a list of each, or none. */
  List<InList> byKindOfIndex() {
    return patterns.length > 0 && usesCollation() && sorted.stream().anyMatch(Collation::hasString)
        ? List.of(new InList(this, false), new InList(this, true))
        : List.of();
  }

  @Override
  public boolean accepts(Value value, ArrayPosition position) {
    if (value.isNullish()) {
      return nulls != null && nulls.contain(value);
    }
    if (Collections.binarySearch(sorted, collation.comparable(value), BsonOrder.COMPARATOR) >= 0) {
      return true;
    }
    for (RegexMatcher pattern : patterns) {
      meter.pass(value.length());
      if (pattern.accepts(value, position)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Intervals intervals() {
    if (nulls == null && patterns.length == 0 && sorted.stream().noneMatch(Value::isArray)) {
      return Intervals.points(sorted);
    }
    return intervals(RegexMatcher::intervals);
  }

  @Override
  public Intervals patternIntervals() {
    return patterns.length == 0 || sorted.stream().anyMatch(Collation::hasString)
        ? null
        : intervals(RegexMatcher::patternIntervals);
  }

  private Intervals intervals(Function<RegexMatcher, Intervals> ofPattern) {
    List<Intervals> each = new ArrayList<>(sorted.size() + patterns.length + 1);
    if (nulls != null) {
      each.add(nulls.intervals());
    }
    for (Value value : sorted) {
      each.add(Equality.intervals(value));
    }
    for (RegexMatcher pattern : patterns) {
      each.add(ofPattern.apply(pattern));
    }
    return Intervals.ofAny(each);
  }

  List<RegexMatcher> patterns() {
    return List.of(patterns);
  }

  @Override
  public boolean usesCollation() {
    return !collation.isSimple();
  }

  @Override
  public String operator() {
    return "$in";
  }

  @Override
  public Value argument() {
    return argument;
  }
}
