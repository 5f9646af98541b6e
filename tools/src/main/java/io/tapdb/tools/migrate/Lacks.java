// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.script.ScriptSource;
import io.tapdb.tools.backup.ToolNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the command, stage or operator for which TapDB refuses a recorded request. It has no list
 * of its own: an empty node is asked to explain the request, which runs nothing.
 */
record Lacks(ToolNode stage) {
  /** The field of a command that was too long for the profile; it has the text's beginning. */
  static final String TRUNCATED = "$truncated";

  /** The fields of requests in which queries are; the others would need the origin's state. */
  private static final List<String> QUERIES =
      List.of(
          "filter query key projection fields sort pipeline cursor update remove let"
              .split(" ", -1));

  private static final Pattern NAME_IN_TEXT = Pattern.compile("(?<=^\\{ )\\w+|\\$\\w+(?=: )");

  /**
   * How the parsers name what they lack. Nothing else of a message is shown: it may have values.
   */
  private static final Pattern NAME_IN_REFUSAL =
      Pattern.compile(
          "(?i)(?:unknown|unrecognized) [a-z :]+'?(\\$\\w+)|^(\\$\\w+) is not supported");

  /** The operators and the command that need JavaScript, which is off by default. */
  static final Set<String> SCRIPTS =
      Set.of("$where", "$function", "$accumulator", "mapReduce", "mapreduce");

  /** What to append to the refusal of a name; empty if the name is simply unknown. */
  static String because(String name) {
    return SCRIPTS.contains(name) ? ": " + ScriptSource.TURNED_OFF : LeftOut.because(name);
  }

  /** The first of the {@link #SCRIPTS} in a command or a pipeline. */
  static Optional<String> script(Value text) {
    return Optional.ofNullable(text.doc().firstName())
        .filter(SCRIPTS::contains)
        .or(() -> Optional.ofNullable(ExpressionText.operatorAmong(text, SCRIPTS)));
  }

  /** The first name in a command that TapDB lacks, or has only with JavaScript turned on. */
  Optional<String> of(Doc command) {
    if (command.has(TRUNCATED)) {
      return NAME_IN_TEXT
          .matcher(text(command, TRUNCATED))
          .results()
          .map(MatchResult::group)
          .filter(name -> !because(name).isEmpty())
          .findFirst();
    }
    // the explanation of a write leaves out the stages of its update
    Value stages = command.get(command.has("q") ? "u" : "update");
    return refusal(request(command))
        .or(() -> refusal(doc("aggregate", "c", "pipeline", stages, "cursor", Doc.EMPTY)))
        .or(() -> script(Value.of(command)));
  }

  private Optional<String> refusal(Doc request) {
    String name = request.firstName();
    try {
      stage.run("test", doc("explain", request, "verbosity", "queryPlanner"));
      return Optional.empty();
    } catch (TapdbException refused) {
      if (refused.code() == ErrorCode.COMMAND_NOT_FOUND) {
        // members of a cluster send these to each other
        return Optional.of(name).filter(any -> !name.matches("_.*|replSet.*"));
      } else if (refused.getMessage().startsWith("Regular expression is invalid")) {
        return Optional.of("a regular expression");
      }
      return NAME_IN_REFUSAL
          .matcher(refused.getMessage())
          .results()
          .map(found -> found.group(found.group(1) == null ? 2 : 1))
          .findFirst();
    }
  }

  /** Each update and delete is recorded by itself, without the command around it. */
  private static Doc request(Doc command) {
    if (command.has("q")) {
      return doc("find", "c", "filter", command.get("q"));
    }
    DocWriter request = new DocWriter().put(command.firstName(), "c");
    QUERIES.stream()
        .filter(field -> !field.equals(command.firstName()))
        .forEach(field -> request.put(field, command.get(field)));
    return request.build();
  }
}
