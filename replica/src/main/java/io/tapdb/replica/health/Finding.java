// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;

/**
 * One problem of a set.
 *
 * @param problem a stable identifier for programs
 * @param text the problem and its consequences, for people
 * @param numbers the measurements behind it
 * @param command what mends it; empty if no command does
 */
public record Finding(String problem, String text, Doc numbers, String command) {
  /** A finding with the usual command for its problem. */
  public Finding(String problem, String text, Doc numbers) {
    this(problem, text, numbers, Remedies.of(problem, numbers));
  }

  /** Writes the finding as a document. */
  public void write(DocWriter into) {
    into.addOpen().put("problem", problem).put("text", text).copyAll(numbers);
    into.put("command", command.isEmpty() ? Value.MISSING : Value.of(command)).close();
  }
}
