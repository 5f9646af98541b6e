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
import io.tapdb.tools.backup.ToolNode;
import java.util.List;
import java.util.Optional;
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

  /** The first name in a command that TapDB lacks. */
  Optional<String> of(Doc command) {
    if (command.has(TRUNCATED)) {
      return NAME_IN_TEXT
          .matcher(text(command, TRUNCATED))
          .results()
          .map(MatchResult::group)
          .filter(name -> !LeftOut.because(name).isEmpty())
          .findFirst();
    }
    // the explanation of a write leaves out the stages of its update
    Value stages = command.get(command.has("q") ? "u" : "update");
    return refusal(request(command))
        .or(() -> refusal(doc("aggregate", "c", "pipeline", stages, "cursor", Doc.EMPTY)));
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
