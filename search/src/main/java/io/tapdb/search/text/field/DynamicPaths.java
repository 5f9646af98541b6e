// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Bounds the paths that an index takes up without their being named, because Lucene keeps each
 * field on the heap. Paths are given as {@linkplain LuceneField#mark marks}. One thread admits, and
 * any may read.
 *
 * <p>Any path gets in while there are fewer than {@link #COMMON}. A document whose keys are data
 * can use that up alone. So there is a reserve, for paths that come a few at a time.
 */
public final class DynamicPaths {
  public static final int COMMON = 1000;

  /** With the reserve. */
  public static final int MOST = 2000;

  /** What one record may take of the reserve. */
  private static final int FEW = 250;

  /** One top-level subdocument leaves some of the reserve to the others. */
  private static final int MOST_OF_BRANCH = 1500;

  /** How many paths of a record share the top-level subdocument of a path, and its parent. */
  private record Crowd(long branch, long siblings) {}

  private static final Comparator<Crowd> SMALLEST_FIRST =
      Comparator.comparingLong(Crowd::branch).thenComparingLong(Crowd::siblings);

  private final Set<String> inherited;
  private final Set<String> admitted = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> branches = new HashMap<>();

  private DynamicPaths(Set<String> inherited) {
    this.inherited = inherited;
  }

  /** The bound of files that have these paths. */
  public static DynamicPaths of(Set<String> marks) {
    DynamicPaths paths = new DynamicPaths(Set.of());
    marks.forEach(paths::add);
    return paths;
  }

  /**
   * A separate bound for a segment of an overlay, whose records may never be committed. The paths
   * of the files do not count there, as the overlay may have deleted their documents.
   */
  public DynamicPaths forOverlay() {
    return new DynamicPaths(admitted);
  }

  public Set<String> admitted() {
    return Collections.unmodifiableSet(admitted);
  }

  boolean has(String mark) {
    return inherited.contains(mark) || admitted.contains(mark);
  }

  /** How many more paths are sure to get in. */
  int room() {
    return Math.max(0, COMMON - admitted.size());
  }

  /** Admits the paths of one record as far as there is room, those of small subdocuments first. */
  void admit(Set<String> marks) {
    if (marks.stream().allMatch(this::has)) {
      return;
    }
    int all = 0;
    int unknown = 0;
    for (List<String> peers : byCrowd(marks)) {
      List<String> wanted = peers.stream().filter(mark -> !has(mark)).toList();
      all += peers.size();
      unknown += wanted.size();
      boolean mayUseReserve = all <= COMMON && unknown <= FEW;
      for (String mark : wanted) {
        if (room() > 0 || (mayUseReserve && hasReserve(branch(mark)))) {
          add(mark);
        }
      }
    }
  }

  private boolean hasReserve(String branch) {
    return admitted.size() < MOST
        && (branch.isEmpty() || branches.getOrDefault(branch, 0) < MOST_OF_BRANCH);
  }

  private void add(String mark) {
    admitted.add(mark);
    branches.merge(branch(mark), 1, Integer::sum);
  }

  private static Collection<List<String>> byCrowd(Set<String> marks) {
    Map<String, Long> inBranch = count(marks, DynamicPaths::branch);
    Map<String, Long> inParent = count(marks, DynamicPaths::parent);
    Map<Crowd, List<String>> sorted = new TreeMap<>(SMALLEST_FIRST);
    for (String mark : marks) {
      Crowd crowd = new Crowd(inBranch.get(branch(mark)), inParent.get(parent(mark)));
      sorted.computeIfAbsent(crowd, unused -> new ArrayList<>()).add(mark);
    }
    return sorted.values();
  }

  private static Map<String, Long> count(Set<String> marks, UnaryOperator<String> group) {
    return marks.stream().collect(Collectors.groupingBy(group, Collectors.counting()));
  }

  /** Empty for a top-level field. */
  private static String branch(String mark) {
    return mark.substring(0, mark.indexOf('.') + 1);
  }

  private static String parent(String mark) {
    return mark.substring(0, mark.lastIndexOf('.') + 1);
  }
}
