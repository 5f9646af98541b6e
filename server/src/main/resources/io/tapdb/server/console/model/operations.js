// SPDX-License-Identifier: Apache-2.0
// What the rows of currentOp and of the slow log say about an operation.
import { count, joined } from "./format.js";

/**
 * The name of a command. Of a long one, currentOp has only the beginning, as text.
 * @param {{ $truncated?: string }} [command]
 */
export function commandName(command = {}) {
  const [first] = Object.keys(command);
  return first === "$truncated" ? /^\{"([^"]+)"/.exec(String(command.$truncated))?.[1] : first;
}

/**
 * The plan with its work, which is keys and documents, as in the view Queries.
 * @param {SlowOperation} row
 */
export const planOf = ({ planSummary, keysExamined = 0, docsExamined }) =>
  joined(planSummary, docsExamined !== undefined && `${count(keysExamined + docsExamined)} examined`);
