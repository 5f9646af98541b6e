// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.cli.Secrets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.SourceSection;

/** Makes the engine's error messages readable: they quote values, not what the user typed. */
final class ErrorText {
  private static final String UNNAMED = "(intermediate value)";
  private static final Pattern FIRST_NAME = Pattern.compile("(?:new\\s+)?([\\w$]+)\\s*[.\\[(].*");

  /** The message about a proxy quotes its source code, up to the last parenthesis. */
  private static final Pattern ABOUT_PROXY =
      Pattern.compile(".*?\\bProxy\\(.*\\) ((?:is|has|does|cannot) .*)", Pattern.DOTALL);

  private static final Pattern ARGUMENTS = Pattern.compile("(?:^new\\s+)|(?:\\([^()]*\\)$)");
  private static final int LONGEST_QUOTE = 60;

  private ErrorText() {}

  static String readable(String message, PolyglotException failure) {
    if (failure.isSyntaxError() && Secrets.areIn(message)) {
      // the further lines quote the script
      return message.lines().findFirst().orElse("");
    }
    SourceSection place = failure.getSourceLocation();
    String typed = place == null ? "" : place.getCharacters().toString().strip();
    return readable(message, typed);
  }

  /**
   * The message as a user understands it.
   *
   * @param typed the part of the script that failed
   */
  static String readable(String message, String typed) {
    Matcher proxy = ABOUT_PROXY.matcher(message);
    if (proxy.matches()) {
      String quote = ARGUMENTS.matcher(typed).replaceAll("");
      boolean isShort = !quote.isEmpty() && quote.length() <= LONGEST_QUOTE;
      return (isShort ? quote : "the value") + " " + proxy.group(1);
    }
    Matcher name = FIRST_NAME.matcher(typed);
    return message.startsWith(UNNAMED) && name.lookingAt()
        ? name.group(1) + message.substring(UNNAMED.length())
        : message;
  }
}
