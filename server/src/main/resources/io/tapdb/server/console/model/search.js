// SPDX-License-Identifier: Apache-2.0
// What the figures of a search index mean.
import { duration } from "./format.js";

/** From this lag on, a primary may delay the writes of the collection. */
const LONG_LAG_SECONDS = 60;

/** @type {(index: SearchIndex) => [Tone, string]} */
export function stateOf({ state, progress }) {
  const done = `${Math.floor(100 * progress)} %`;
  switch (state) {
    case "READY":
      return ["good", "ready"];
    case "UPDATING":
      return ["quiet", `updating, ${done}`];
    case "BUILDING":
      return ["warn", `building, ${done}`];
    case "FAILING":
      return ["bad", "failing"];
  }
}

/** @typedef {{text: string, warns?: boolean} | null} Figure */

/** @type {(index: SearchIndex) => Figure} */
export const lagOf = ({ state, lagSeconds }) =>
  state === "BUILDING"
    ? null
    : { text: lagSeconds ? duration(1000 * lagSeconds) : "none", warns: lagSeconds >= LONG_LAG_SECONDS };

/** @type {(index: SearchIndex) => Figure} */
export function recallOf({ type, recall, recallIsLow }) {
  if (recall === undefined) {
    return type === "vectorSearch" ? { text: "not measured" } : null;
  }
  return { text: recall.toFixed(3), warns: recallIsLow };
}
