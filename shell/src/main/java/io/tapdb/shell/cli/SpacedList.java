// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import io.tapdb.proto.spelling.SpacedLists;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a tool's command line that was refused because a list has spaces. */
public final class SpacedList {
  private SpacedList() {}

  /** Says how to write the list; empty if the refusal has another cause. */
  public static Optional<String> advice(ParameterException refused, String[] given) {
    if (!(refused instanceof UnmatchedArgumentException unknown)) {
      return Optional.empty();
    }
    CommandSpec tool = refused.getCommandLine().getCommandSpec();
    return SpacedLists.advice(
        List.of(given),
        unknown.getUnmatched().getFirst(),
        name -> tool.findOption(name) != null && !tool.findOption(name).splitRegex().isEmpty());
  }
}
