// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a script with {@code await} outside functions, which JavaScript allows in modules only:
 * its text becomes the body of an async function that returns the value of the last expression and
 * the variables, which have to become global.
 */
final class AwaitingScript {
  /** Begins the function in the first line of the script, so that line numbers stay right. */
  static final String HEAD = "(async () => {";

  private static final Pattern AWAIT = Pattern.compile("\\bawait\\b");
  private static final Pattern DECLARATION =
      Pattern.compile("\\b(?:let|const|var|class|function)\\b[\\s*]*([^=;()]*)");
  private static final Pattern FURTHER_NAME =
      Pattern.compile(",\\s*([\\w$]+|[{\\[][^=;()]*)\\s*(?=[=,;\\n])");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_$][\\w$]*");
  private static final Pattern DECLARES =
      Pattern.compile("(?:async\\s+)?(?:function|class)\\b.*", Pattern.DOTALL);
  private static final int MAX_SPLITS = 200;
  private static final Set<String> RESERVED =
      Set.of(
          ("arguments await break case catch class const continue debugger default delete do else enum"
                  + " eval export extends false finally for function if implements import in"
                  + " instanceof interface let new null package private protected public return"
                  + " static super switch this throw true try typeof var void while with yield")
              .split(" "));

  private final String text;
  private final Predicate<String> parses;

  /**
   * Looks at a script.
   *
   * @param parses whether a text is a valid script
   */
  AwaitingScript(String text, Predicate<String> parses) {
    this.text = text;
    this.parses = parses;
  }

  static boolean mayAwait(String text) {
    return AWAIT.matcher(text).find();
  }

  /** Whether the text is valid in an async function. */
  boolean isValid() {
    return parses.test(HEAD + text + "\n})");
  }

  /** A call that returns a promise of {@code {value, names}}. */
  String asFunction() {
    String result = ", names: {" + names() + "}};\n})()";
    int from = lastExpression();
    return from < 0
        ? HEAD + text + "\n;return {value: undefined" + result
        : HEAD + text.substring(0, from) + " return {value: (" + tail(from) + "\n)" + result;
  }

  /**
   * The names that may have been declared outside blocks, as fields of an object. Others do no
   * harm: they are undefined here or have the value of the global variable.
   */
  private String names() {
    Set<String> names = new LinkedHashSet<>();
    for (Matcher each = DECLARATION.matcher(text); each.find(); ) {
      addNames(each.group(1), names);
    }
    for (Matcher each = FURTHER_NAME.matcher(text); each.find(); ) {
      addNames(each.group(1), names);
    }
    names.removeAll(RESERVED);
    StringBuilder fields = new StringBuilder();
    for (String name : names) {
      fields.append(name + ": typeof " + name + " === 'undefined' ? undefined : " + name + ", ");
    }
    return fields.toString();
  }

  private static void addNames(String pattern, Set<String> names) {
    for (Matcher name = NAME.matcher(pattern); name.find(); ) {
      names.add(name.group());
    }
  }

  /** Where the last statement begins, if it is an expression, or -1. */
  private int lastExpression() {
    int tries = 0;
    for (int at = text.length(); at >= 0 && tries < MAX_SPLITS; at--) {
      if (at > 0 && ";}\n".indexOf(text.charAt(at - 1)) < 0) {
        continue;
      }
      String tail = tail(at);
      if (tail.isEmpty() || continues(at, tail)) {
        continue;
      }
      tries++;
      if (parses.test(HEAD + "(" + tail + "\n)})")
          && parses.test(HEAD + text.substring(0, at) + "\n})")) {
        return DECLARES.matcher(tail).matches() ? -1 : at;
      }
    }
    return -1;
  }

  /** The text from here on, without the semicolons at its end. */
  private String tail(int from) {
    String tail = text.substring(from).strip();
    while (tail.endsWith(";")) {
      tail = tail.substring(0, tail.length() - 1).stripTrailing();
    }
    return tail;
  }

  /** Whether a line that starts like this continues the statement before it. */
  private boolean continues(int at, String tail) {
    String before = text.substring(0, at).stripTrailing();
    return "([`+-/".indexOf(tail.charAt(0)) >= 0 && !before.isEmpty() && !before.endsWith(";");
  }
}
