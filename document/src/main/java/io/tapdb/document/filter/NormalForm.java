// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Brings a filter into the form that the planner reads. It matches the same documents, but gives no
 * array positions.
 *
 * <ul>
 *   <li>An {@code $expr} is taken apart ({@link ExpressionParts}).
 *   <li>In a list, what may fail comes after the conditions that cannot.
 *   <li>A negation moves down to the conditions on paths.
 *   <li>What is always true or always false, such as an empty {@code $in}, is folded away, and so
 *       is a list that has one arm left. A repeated condition stands once, and {@code A or (A and
 *       B)} is {@code A}, as is {@code A and (A or B)}. Any list goes that adds nothing to a part
 *       beside it.
 *   <li>{@code (A or B) and (A or C)} is {@code A or (B and C)}.
 *   <li>An {@code $or} inside {@code $elemMatch} also stands outside it.
 *   <li>With a collation, the patterns of an {@code $in} stand in a branch apart from its strings.
 * </ul>
 *
 * <p>The parser has read an {@code $or} of values as {@code $in} already ({@link ListedOr}).
 */
public final class NormalForm {
  /** Conjuncts are compared in pairs only up to this number. */
  private static final int MAX_COMPARED = 16;

  /** So many lists of two conditions together are opened to see whether one implies the other. */
  private static final int MAX_OPENED = 4;

  /** The copies of an {@code $elemMatch} for its branches may be so many times as long. */
  private static final int MAX_GROWTH = 4;

  /** One that has become so many times as long by the copies inside it is not copied again. */
  private static final int MAX_NESTED_GROWTH = 8;

  private NormalForm() {}

  /** The normal form; a filter that has it is returned itself. */
  public static Filter of(Filter filter, WorkMeter meter) {
    meter.pass(0);
    if (filter instanceof PathFilter leaf) {
      return ofLeaf(leaf, meter);
    }
    if (filter instanceof ExpressionFilter expression) {
      return expression.parts();
    }
    if (!(filter instanceof LogicalFilter || filter instanceof Not)) {
      return filter;
    }
    List<Filter> parts = new ArrayList<>(filter.children().size());
    inOrderOfTests(filter).forEach(child -> parts.add(of(child, meter)));
    if (filter instanceof Nor || filter instanceof Not) {
      return negated(combined(parts, false, meter), meter);
    }
    Filter combined = combined(parts, filter instanceof And, meter);
    return combined.getClass() == filter.getClass() && combined.children().equals(filter.children())
        ? filter
        : combined;
  }

  /** As in MongoDB, a condition guards an expression beside it, wherever it is written. */
  private static List<Filter> inOrderOfTests(Filter filter) {
    // the order of the branches with a search decides which gives a row its metadata
    if (Filters.cannotFail(filter)
        || !(filter instanceof And || SearchFilters.of(filter).isEmpty())) {
      return filter.children();
    }
    List<Filter> first = new ArrayList<>();
    List<Filter> last = new ArrayList<>();
    filter.children().forEach(child -> (Filters.cannotFail(child) ? first : last).add(child));
    first.addAll(last);
    return first;
  }

  private static Filter ofLeaf(PathFilter leaf, WorkMeter meter) {
    ValueMatcher test = leaf.test() instanceof ElemMatchValue each ? each.test() : leaf.test();
    if (test instanceof InList && test.argument().doc().isEmpty()) {
      return Always.of(leaf.isNegated());
    }
    if (leaf.elementFilter() == null) {
      List<Filter> parts = leaf.byKindOfIndex();
      return parts.isEmpty() ? leaf : new Or(parts, meter);
    }
    Filter inner = of(leaf.elementFilter(), meter);
    if (inner == Always.FALSE) {
      return inner;
    }
    meter.pass(leaf.argument().length());
    PathFilter normal = inner == leaf.elementFilter() ? leaf : leaf.withElements(inner);
    boolean hasGrown =
        normal.argument().length() > MAX_NESTED_GROWTH * (long) leaf.argument().length();
    Filter outside = hasGrown ? null : branchesOutside(normal, meter);
    return outside == null ? normal : new And(List.of(normal, outside), meter);
  }

  /** An {@code $elemMatch} for each branch of its first {@code $or}; null if there is none. */
  private static Filter branchesOutside(PathFilter leaf, WorkMeter meter) {
    Filter inner = leaf.elementFilter();
    List<Filter> beside = new ArrayList<>(inner instanceof And ? inner.children() : List.of(inner));
    Filter or = beside.stream().filter(Or.class::isInstance).findFirst().orElse(null);
    if (or == null) {
      return null;
    }
    beside.remove(or);
    long copied = (long) or.children().size() * Filters.describe(Filters.and(beside)).length();
    if (copied > (long) MAX_GROWTH * leaf.argument().length()) {
      return null;
    }
    List<Filter> branches = new ArrayList<>();
    for (Filter branch : or.children()) {
      List<Filter> all = new ArrayList<>(beside);
      all.add(branch);
      branches.add(leaf.withElements(LogicalFilter.and(all, meter)));
    }
    return new Or(branches, meter);
  }

  /** The conjunction or disjunction of filters in normal form. */
  static Filter combined(List<Filter> parts, boolean all, WorkMeter meter) {
    Always neutral = Always.of(all);
    Always decisive = Always.of(!all);
    List<Filter> kept = new ArrayList<>(parts.size());
    for (Filter given : parts) {
      Filter part =
          given instanceof FieldComparison each && each.isImpossible() ? Always.FALSE : given;
      if (part != neutral) {
        kept.add(part);
      }
    }
    if (kept.isEmpty()) {
      return neutral;
    }
    Filter whole = all ? LogicalFilter.and(kept, meter) : LogicalFilter.or(kept, meter);
    boolean decided = kept.contains(decisive);
    if (kept.size() > 1 && whole.children().size() <= MAX_COMPARED) {
      List<Filter> fewer = all && !decided ? withoutRefutedBranches(whole.children(), meter) : null;
      if (fewer == null && all && !decided) {
        fewer = withSharedBranchesOnce(whole.children(), meter);
      }
      if (fewer != null) {
        return combined(fewer, true, meter);
      }
      List<Filter> once = withoutRepeats(whole.children(), meter);
      decided |= once == null;
      once = once == null ? null : withoutAbsorbed(once, all, meter);
      if (once != null && once.size() < whole.children().size()) {
        whole = all ? LogicalFilter.and(once, meter) : LogicalFilter.or(once, meter);
      }
    }
    // a search is refused without its index, and gives its rows metadata
    return decided && SearchFilters.of(whole).isEmpty() ? decisive : whole;
  }

  /** The conjuncts without the branches of an {@code $or} that another refutes; null if none is. */
  private static List<Filter> withoutRefutedBranches(List<Filter> parts, WorkMeter meter) {
    for (int i = 0; i < parts.size(); i++) {
      List<Filter> branches = parts.get(i).children();
      if (parts.get(i) instanceof Or && branches.size() <= MAX_COMPARED) {
        List<Filter> possible =
            branches.stream().filter(each -> !isRefuted(each, parts, meter)).toList();
        if (possible.size() < branches.size()) {
          List<Filter> fewer = new ArrayList<>(parts);
          fewer.set(i, combined(possible, false, meter));
          return fewer;
        }
      }
    }
    return null;
  }

  /** The conjuncts with one {@code $or} in place of two that share a branch; null if none do. */
  private static List<Filter> withSharedBranchesOnce(List<Filter> parts, WorkMeter meter) {
    List<Filter> ors = parts.stream().filter(NormalForm::isShortAndSafeOr).toList();
    for (int i = 0; i < ors.size(); i++) {
      for (Filter later : ors.subList(i + 1, ors.size())) {
        Filter both = sharingBranches(ors.get(i), later, meter);
        if (both != null) {
          List<Filter> fewer = new ArrayList<>(parts);
          fewer.set(fewer.indexOf(ors.get(i)), both);
          fewer.remove(fewer.lastIndexOf(later));
          return fewer;
        }
      }
    }
    return null;
  }

  private static boolean isShortAndSafeOr(Filter part) {
    return part instanceof Or
        && part.children().size() <= MAX_COMPARED
        && Filters.cannotFail(part)
        && SearchFilters.of(part).isEmpty();
  }

  private static Filter sharingBranches(Filter one, Filter other, WorkMeter meter) {
    List<Filter> shared = new ArrayList<>();
    List<Filter> own = new ArrayList<>();
    List<Filter> others = new ArrayList<>(other.children());
    for (Filter branch : one.children()) {
      PathFilter same = branch instanceof PathFilter leaf ? like(leaf, others, meter) : null;
      boolean isShared = same != null && same.isNegated() == ((PathFilter) branch).isNegated();
      (isShared ? shared : own).add(branch);
      others.removeIf(each -> isShared && each == same);
    }
    if (shared.isEmpty()) {
      return null;
    }
    List<Filter> rest = List.of(combined(own, false, meter), combined(others, false, meter));
    shared.add(combined(rest, true, meter));
    return combined(shared, false, meter);
  }

  private static boolean isRefuted(Filter branch, List<Filter> beside, WorkMeter meter) {
    meter.pass(0);
    if (branch instanceof PathFilter leaf) {
      PathFilter same = like(leaf, beside, meter);
      return same != null && same.isNegated() != leaf.isNegated();
    }
    return branch instanceof And
        && SearchFilters.of(branch).isEmpty()
        && branch.children().stream().anyMatch(each -> isRefuted(each, beside, meter));
  }

  /** Each condition once; null if there are a condition and its negation. */
  private static List<Filter> withoutRepeats(List<Filter> parts, WorkMeter meter) {
    List<Filter> once = new ArrayList<>(parts.size());
    for (Filter part : parts) {
      PathFilter earlier = part instanceof PathFilter leaf ? like(leaf, once, meter) : null;
      if (earlier == null) {
        once.add(part);
      } else if (earlier.isNegated() != ((PathFilter) part).isNegated()) {
        return null;
      }
    }
    return once;
  }

  /** Leaves out each list that adds nothing to another part. */
  private static List<Filter> withoutAbsorbed(List<Filter> parts, boolean all, WorkMeter meter) {
    List<Filter> kept = new ArrayList<>(parts);
    for (Filter part : parts) {
      if ((part instanceof And || part instanceof Or)
          && part.children().size() <= MAX_COMPARED
          && kept.stream().anyMatch(other -> absorbs(other, part, all, meter))
          && SearchFilters.of(part).isEmpty()) {
        kept.removeIf(each -> each == part);
      }
    }
    return kept;
  }

  /** A part that may fail can come after an expression that the list guards. */
  private static boolean absorbs(Filter other, Filter list, boolean all, WorkMeter meter) {
    return other != list
        && implies(all ? other : list, all ? list : other, MAX_OPENED, meter)
        && Filters.cannotFail(other);
  }

  /** Whether one condition follows from another, by the tests of paths in both. */
  private static boolean implies(Filter given, Filter wanted, int lists, WorkMeter meter) {
    meter.pass(0);
    if (given instanceof PathFilter one && wanted instanceof PathFilter other) {
      return one.implies(other);
    }
    if (lists == 0) {
      return false;
    }
    Predicate<Filter> suffices = each -> implies(each, wanted, lists - 1, meter);
    Predicate<Filter> follows = each -> implies(given, each, lists - 1, meter);
    if (given instanceof Or) {
      return given.children().stream().allMatch(suffices);
    }
    if (wanted instanceof And) {
      return wanted.children().stream().allMatch(follows);
    }
    return (given instanceof And && given.children().stream().anyMatch(suffices))
        || (wanted instanceof Or && wanted.children().stream().anyMatch(follows));
  }

  private static PathFilter like(PathFilter leaf, List<Filter> others, WorkMeter meter) {
    for (Filter other : others) {
      if (other instanceof PathFilter earlier && earlier.path().text().equals(leaf.path().text())) {
        meter.pass(leaf.argument().length());
        if (earlier.testsLike(leaf)) {
          return earlier;
        }
      }
    }
    return null;
  }

  /** The negation of a filter in normal form. */
  static Filter negated(Filter filter, WorkMeter meter) {
    meter.pass(0);
    if (filter instanceof Always) {
      return Always.of(filter == Always.FALSE);
    }
    if (filter instanceof PathFilter leaf) {
      return leaf.opposite();
    }
    if (filter instanceof FieldComparison comparison) {
      return comparison.opposite();
    }
    if (filter instanceof Not) {
      return filter.children().getFirst();
    }
    if (filter instanceof Or || (filter instanceof And && Filters.cannotFail(filter))) {
      List<Filter> parts = filter.children().stream().map(each -> negated(each, meter)).toList();
      return combined(parts, filter instanceof Or, meter);
    }
    return new Not(filter);
  }
}
