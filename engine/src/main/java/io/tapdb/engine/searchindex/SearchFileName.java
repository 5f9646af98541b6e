// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.engine.store.FooterCheck;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a file of a search index in copies and backups. Lucene's own names come again after a
 * rebuild, so it has the checksum too.
 *
 * @param index the name of the index in {@link SearchFiles}
 * @param file Lucene's name
 */
public record SearchFileName(String index, String file, int checksum) {
  /** A backup takes no longer names. */
  private static final int MAX_LENGTH = 128;

  private static final Pattern FORM =
      Pattern.compile(
          "(\\w[\\w-]*)\\.(\\w[\\w.-]*)\\.([0-9a-f]{8})" + Pattern.quote(FooterCheck.SUFFIX));

  /** Empty for any other name, also one that could lead out of a directory. */
  public static Optional<SearchFileName> parse(String name) {
    Matcher parts = FORM.matcher(name);
    return name.length() <= MAX_LENGTH && parts.matches()
        ? Optional.of(
            new SearchFileName(
                parts.group(1), parts.group(2), HexFormat.fromHexDigits(parts.group(3))))
        : Optional.empty();
  }

  /** Whether that is the name of a file of this index. */
  public static boolean isOf(String name, String index) {
    return parse(name).filter(parsed -> parsed.index().equals(index)).isPresent();
  }

  /** Groups files by their index, which is of use only with all of them; others are left out. */
  public static <T> NavigableMap<String, List<T>> byIndex(List<T> files, Function<T, String> name) {
    NavigableMap<String, List<T>> groups = new TreeMap<>();
    for (T file : files) {
      parse(name.apply(file))
          .ifPresent(of -> groups.computeIfAbsent(of.index(), any -> new ArrayList<>()).add(file));
    }
    return groups;
  }

  @Override
  public String toString() {
    return index + "." + file + "." + HexFormat.of().toHexDigits(checksum) + FooterCheck.SUFFIX;
  }
}
