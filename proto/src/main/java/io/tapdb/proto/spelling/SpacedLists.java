// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.spelling;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Recognises a list on a command line whose items a space has made arguments of their own. */
public final class SpacedLists {
  private SpacedLists() {}

  /**
   * Says how to write the list, if an argument that belongs to no option follows one. It repeats no
   * value.
   *
   * @param takesList whether the option of that name takes a list
   */
  public static Optional<String> advice(
      List<String> arguments, String unmatched, Predicate<String> takesList) {
    if (unmatched.startsWith("-")) {
      return Optional.empty();
    }
    return arguments.subList(0, Math.max(0, arguments.lastIndexOf(unmatched))).reversed().stream()
        .filter(each -> each.startsWith("-"))
        .findFirst()
        .map(option -> option.split("=", 2)[0])
        .filter(takesList)
        .map(option -> option + " takes a list separated by commas, without spaces");
  }
}
