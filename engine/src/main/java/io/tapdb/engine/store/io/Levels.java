// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The files of a store by their levels, to find those that overlap without looking at all. */
final class Levels {
  /** Except at level 0, the files of a level do not overlap, so their last keys are sorted too. */
  private final Map<Integer, List<SstFile>> byFirstKey = new TreeMap<>();

  Levels(List<SstFile> files) {
    for (SstFile file : files) {
      byFirstKey.computeIfAbsent(file.level(), level -> new ArrayList<>()).add(file);
    }
    for (List<SstFile> level : byFirstKey.values()) {
      level.sort(Comparator.comparing(SstFile::first, Arrays::compareUnsigned));
    }
  }

  /** The files whose ranges have a key from {@code low} to {@code high}, from the top down. */
  List<SstFile> overlapping(byte[] low, byte[] high) {
    List<SstFile> found = new ArrayList<>();
    byFirstKey.forEach(
        (level, files) -> {
          for (int i = level == 0 ? 0 : firstReaching(files, low);
              i < files.size() && Arrays.compareUnsigned(files.get(i).first(), high) <= 0;
              i++) {
            if (files.get(i).overlaps(low, high)) {
              found.add(files.get(i));
            }
          }
        });
    return found;
  }

  private static int firstReaching(List<SstFile> files, byte[] key) {
    int from = 0;
    int to = files.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (Arrays.compareUnsigned(files.get(middle).last(), key) < 0) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /** A file with those that it overlaps at its level and below: what its compaction rewrites. */
  List<SstFile> stackOf(SstFile top) {
    List<SstFile> stack = overlapping(top.first(), top.last());
    stack.removeIf(file -> file.level() < top.level());
    return stack;
  }
}
