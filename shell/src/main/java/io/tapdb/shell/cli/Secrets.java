// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Keeps passwords out of the process list, the history and error messages. */
public final class Secrets {
  /** How the launcher marks an argument that it has moved to the environment. */
  private static final Pattern MOVED = Pattern.compile("\\$TAPDB_ARGUMENT_\\d+");

  private static final String TYPED = "(?!\\s*passwordPrompt\\(\\))";

  private static final Pattern IN_SCRIPT =
      Pattern.compile(
          String.join(
              "|",
              "\\bpwd['\"]?\\s*[:=]" + TYPED,
              "\\.\\s*(?:auth|changeUserPassword)\\s*\\([^,){]*," + TYPED,
              "\\bconnect\\s*\\([^,)]*,[^,)]*," + TYPED,
              "\\b(?:connect|Mongo)\\s*\\(\\s*['\"`]\\S*:\\S*@",
              "://[^\\s/]*:\\S*@",
              "(?i:KeyFilePassword)"));

  private static final Pattern IN_URI =
      Pattern.compile("(?:(?<=://)|(?<=')(?![^']*://)(?=[^'\\s]*:)).*@");
  private static final Pattern OF_OPTION =
      Pattern.compile("(?i)(-\\w*(?:pas+w|pwd)\\w*(?:=|', ')|KeyFilePassword=|'-p', ').*");

  private Secrets() {}

  /**
   * The arguments as they were typed. The launcher moves those with a password to the environment,
   * which other users cannot read.
   */
  public static String[] restore(String[] arguments, UnaryOperator<String> environment) {
    return Arrays.stream(arguments)
        .map(
            argument -> {
              String moved =
                  MOVED.matcher(argument).matches()
                      ? environment.apply(argument.substring(1))
                      : null;
              return moved == null ? argument : moved;
            })
        .toArray(String[]::new);
  }

  /** Whether a statement of the shell may contain a password. */
  public static boolean areIn(String statement) {
    return IN_SCRIPT.matcher(statement).find();
  }

  /** A message about a command line, without what may be a password. */
  public static String masked(String message) {
    return OF_OPTION.matcher(IN_URI.matcher(message).replaceAll("***@")).replaceAll("$1***");
  }
}
