// SPDX-License-Identifier: Apache-2.0
// The list of query shapes: its time windows and orders, and what it covers.
import { dateTime } from "./format.js";

export const WINDOWS = { "5m": "5 min", "1h": "1 h", "24h": "24 h", all: "All" };
export const SORTS = { work: "Examined", calls: "Calls", time: "Total time", meanTime: "Time per call" };

/** @type {Listing} */
export const USUAL_LISTING = { window: "all", sort: "work" };

/** The steps of the windows; the starts of two members differ by as much, because each rounds by its own clock. */
const STEP_MINUTES = { "5m": 1, "1h": 10, "24h": 120 };

/** Members of one set seldom start in the same second. */
const START_MINUTES = 1;

/**
 * Whether a reply is to the present choice, and not to an earlier one.
 * @type {(reply: Replies["queries"], chosen: Listing) => boolean}
 */
export const answers = ({ asked = USUAL_LISTING }, chosen) =>
  asked.window === chosen.window && asked.sort === chosen.sort;

/**
 * From when on the figures count, and the members that know less because they have started since.
 * @param {Replies["queries"]} reply
 */
export function coverage({ members, asked = USUAL_LISTING }) {
  const known = members.flatMap(({ host, shapesSince }) => (shapesSince ? [{ host, since: shapesSince }] : []));
  if (known.length === 0) {
    return "";
  }
  const first = Math.min(...known.map((each) => each.since));
  const minutes = /** @type {Record<string, number>} */ (STEP_MINUTES)[asked.window] ?? START_MINUTES;
  const late = known.filter((each) => each.since - first > minutes * 60_000);
  return [
    `Counted since ${dateTime(first)}.`,
    ...late.map(({ host, since }) => `${host} has counted only since ${dateTime(since)}.`),
  ].join(" ");
}
