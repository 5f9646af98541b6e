// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the {@code const} and {@code let} of a file's top level to {@code var}. As in mongosh, a
 * file can then be loaded twice, and two files can both begin with {@code const fs =
 * require('fs')}. Only declarations at the start of a line are looked at.
 */
final class GlobalDeclarations {
  private static final Pattern DECLARATION =
      Pattern.compile(
          "^(?:const|let)\\b(?:( +[\\w$]+)(?= *[;,])|(?=\\s*[\\w${\\[]))", Pattern.MULTILINE);

  private GlobalDeclarations() {}

  /**
   * The script with variables, in the same lines.
   *
   * @param parses whether a text is a valid script
   */
  static String asVariables(String script, Predicate<String> parses) {
    StringBuilder rewritten = new StringBuilder();
    int statement = 0;
    int copied = 0;
    for (Matcher each = DECLARATION.matcher(script); each.find(); ) {
      // inside a block, a comment or a template, the text since the last declaration is incomplete
      if (parses.test(script.substring(statement, each.start()))) {
        rewritten.append(script, copied, each.start()).append("var");
        // unlike let, var without a value would keep that of an existing global variable
        rewritten.append(each.group(1) == null ? "" : each.group(1) + " = undefined");
        statement = each.start();
        copied = each.end();
      }
    }
    return rewritten.append(script, copied, script.length()).toString();
  }
}
