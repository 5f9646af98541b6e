// SPDX-License-Identifier: Apache-2.0
// The search indexes of this node, those in trouble first.
import { bytes, count, joined, plural } from "../model/format.js";
import { lagOf, recallOf, stateOf } from "../model/search.js";
import { h } from "./dom.js";
import { badge, empty, firstOf, given, note, omitted, section, table } from "./parts.js";

/** @param {import("../model/search.js").Figure} shown */
const figure = (shown) => (shown?.warns ? badge("warn", shown.text) : shown?.text);

/** @param {SearchIndex[]} rows */
const indexes = (rows) =>
  table(rows, (index) => JSON.stringify([index.ns, index.name]), {
    Index: (index) => [
      h("strong", {}, index.name),
      note(joined(index.ns, index.type, plural(index.segments, "segment"))),
      note(index.message),
      index.incompleteDocuments > 0 &&
        badge("warn", `lacks fields of ${plural(index.incompleteDocuments, "document")}`),
    ],
    State: (index) => badge(...stateOf(index)),
    "On disk": (index) => bytes(index.diskBytes),
    Lag: (index) => figure(lagOf(index)),
    Recall: (index) => figure(recallOf(index)),
  });

/** @type {View} */
export const searchView = {
  id: "search",
  title: "Search",
  polls: () => ({ search: 5 }),
  render: (heard, choices) =>
    section(
      "Search indexes",
      note("On this node; each member has its own files"),
      given(heard, "search", ({ search, searchIndexes }) => [
        searchIndexes.all.length
          ? [firstOf(choices, "search indexes", searchIndexes.all, 20, indexes), omitted(searchIndexes.omitted)]
          : empty("No search indexes", "The shell's createSearchIndex() defines one for $search or $vectorSearch."),
        search.queriesWithoutIndex > 0 &&
          note(
            `Searches of a missing index since the start: ${count(search.queriesWithoutIndex)}. The log has the names.`,
          ),
      ]),
    ),
};
