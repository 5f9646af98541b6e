// SPDX-License-Identifier: Apache-2.0
// The recent large statements and drops, which an undo takes back.
import { admin } from "../model/commands.js";
import { bytes, count, dateTime, joined } from "../model/format.js";
import { h } from "./dom.js";
import { advise, badge, empty, firstOf, given, note, section, table } from "./parts.js";

/** @param {Statement} statement */
const obstacle = ({ collections }) => collections.find((each) => each.obstacle)?.obstacle;

/** @type {(statement: Statement) => Child} */
function described(statement) {
  const { id, what, collections, collectionCount } = statement;
  const more = collectionCount > 1 ? ` and ${count(collectionCount - 1)} more` : "";
  return [
    h("strong", {}, what),
    note(collections[0].ns + more),
    collections.some((each) => !each.obstacle) &&
      advise({ purpose: "To see what an undo would do, run on the primary", command: admin({ undo: id }) }),
  ];
}

/** @param {Statement[]} rows */
const statements = (rows) =>
  table(rows, (row) => row.id, {
    Statement: described,
    When: (row) => dateTime(row.time),
    Who: (row) => joined(row.user, row.application),
    Documents: (row) => count(row.documents),
    Undo: (row) => (obstacle(row) ? [badge("warn", "no"), note(obstacle(row))] : badge("good", "possible")),
  });

/** @type {(reply: Replies["undo"], choices: Choices) => Child} */
function listed({ enabled, reachesBackTo = 0, bytes: used = 0, maxBytes = 0, statements: rows }, choices) {
  if (!enabled) {
    const command = admin({ configureUndo: 1, enabled: true });
    return empty(
      "Undo is off",
      "No old values are kept. Once it is on, no member can go back to 0.9.0.",
      advise({ purpose: "To turn it on, run on the primary", command }),
    );
  }
  return [
    note(`Old values reach back to ${dateTime(reachesBackTo)}, and take ${bytes(used)} of at most ${bytes(maxBytes)}.`),
    rows.length
      ? [firstOf(choices, "statements", rows, 10, statements), note("Add apply: true to a command to carry it out.")]
      : empty("No large statement or drop", "The list has only collections that you may read."),
  ];
}

/** @type {View} */
export const undoView = {
  id: "undo",
  title: "Undo",
  polls: () => ({ undo: 15 }),
  render: (heard, choices) =>
    section(
      "Large statements and drops",
      null,
      given(heard, "undo", (reply) => listed(reply, choices)),
    ),
};
