// SPDX-License-Identifier: Apache-2.0
// The shapes of requests by their cost, and the indexes to create or to drop.
import { ago, compact, count, dateTime, duration, joined, literal, percent, plural } from "../model/format.js";
import { answers, coverage, SORTS, WINDOWS } from "../model/queries.js";
import { h } from "./dom.js";
import { badge, choice, command, empty, firstOf, given, note, section, table } from "./parts.js";

const MAX_SHAPE_CHARS = 300;
/** They return nothing, however many documents they match. */
const WRITES = ["insert", "update", "delete"];

/** @param {Shape} shape */
function request({ queryShape }) {
  const text = literal(
    Object.fromEntries(Object.entries(queryShape).filter(([name]) => !/^(cmdNs|command)$/.test(name))),
  );
  if (text === "{}") {
    return null;
  }
  return text.length <= MAX_SHAPE_CHARS
    ? h("code.request", {}, text)
    : h("details", {}, h("summary", {}, h("code", {}, `${text.slice(0, 80)}…`)), h("code.request", {}, text));
}

/** @param {Shape} shape */
const why = ({ reason, explanation }) =>
  explanation && reason !== "lacksIndex" && reason !== "frequent" ? note(explanation) : null;

/** @param {Shape} shape */
const origin = ({ planSummary, appNames }) => [
  note(planSummary && `Plan: ${planSummary}`),
  appNames.length > 0 && note(`Sent by: ${appNames.join(", ")}`),
];

/** @param {Shape[]} rows */
const shapes = (rows) =>
  table(rows, (row) => row.queryShapeHash, {
    Shape: (row) => [h("strong", {}, row.command), " ", row.ns, request(row), origin(row), why(row)],
    Examined: (row) => [
      compact(row.work),
      note(`${compact(row.work / row.execCount)} per call`),
      row.workSaved > 0 && h("p", {}, badge("warn", "lacks an index")),
    ],
    Calls: (row) => [
      count(row.execCount),
      !WRITES.includes(row.command) && note(`${compact(row.docsReturned / row.execCount)} returned each`),
    ],
    "Total time": (row) => duration(row.totalExecMicros / 1000),
    "Time per call": (row) => [
      duration(row.totalExecMicros / row.execCount / 1000),
      note(`${duration(row.maxExecMicros / 1000)} at most`),
    ],
  });

/** @param {Replies["queries"]["create"][0]} advice */
function toCreate(advice) {
  const { work, keysPerDocument: keys } = advice;
  const saving = joined(
    `would have saved examining ${compact(advice.workSaved)} keys and documents`,
    work > 0 &&
      `${percent(Math.floor(Math.min(100, (100 * advice.workSaved) / work)))} of the work of ${plural(advice.shapes.length, "shape")}`,
    keys !== undefined && `costs each insert ${keys} ${keys === 1 ? "key" : "keys"}, ${advice.bytesPerDocument} bytes`,
  );
  return h(
    "li.card.stack",
    { "data-key": advice.command },
    h("div.who", {}, h("h3", {}, advice.ns), note(saving)),
    command(advice.command),
  );
}

/** @param {Replies["queries"]["drop"][0]} advice */
const toDrop = ({ ns, name, since, coveredBy, command: text }) =>
  h(
    "li.card.stack",
    { "data-key": text },
    h(
      "div.who",
      {},
      h("h3", {}, `${name} of ${ns}`),
      note(coveredBy ? `covered by ${coveredBy}` : `unused${since ? ` since ${dateTime(since)}` : ""}`),
    ),
    command(text),
  );

/** @type {(reply: Replies["queries"], choices: Choices) => Child} */
function listed(reply, choices) {
  // the page reads these collections itself
  const rows = reply.shapes.filter((shape) => !/^config\.job(s|Runs)$/.test(shape.ns));
  if (!answers(reply, choices.listing)) {
    return empty("Loading…");
  }
  return [
    note([coverage(reply), " The figures are sums over the members. Examined counts keys and documents."]),
    rows.length
      ? firstOf(choices, "shapes", rows, 10, shapes)
      : empty("No requests in this time", "Requests that differ only in their values have one shape."),
  ];
}

/** @type {(reply: Replies["queries"], choices: Choices) => Child} */
function lists(reply, choices) {
  const { drop, warnings } = reply;
  const controls = h(
    "div.who",
    {},
    choice("window", "Time window", WINDOWS, choices.listing.window),
    h("div.who", {}, note("Sort by"), choice("sort", "Sort by", SORTS, choices.listing.sort)),
  );
  return [
    section("Shapes by cost", controls, listed(reply, choices)),
    warnings.length > 0 &&
      section(
        "What the advice cannot know",
        null,
        h(
          "ul.card.stack",
          {},
          warnings.map((text) => h("li", {}, text)),
        ),
      ),
    drop.length > 0 &&
      section(
        "Indexes to consider dropping",
        note("A report that runs once a month may still need one"),
        firstOf(choices, "indexes to drop", drop, 5, (shown) => h("ul.stack", {}, shown.map(toDrop))),
      ),
  ];
}

/** @type {View} */
export const queriesView = {
  id: "queries",
  title: "Queries",
  // the advice samples documents, which is too costly to repeat unasked
  polls: () => ({ queries: Infinity }),
  render(heard, choices) {
    const reply = heard.data.queries;
    const age = reply?.heardAt && note(`Worked out ${ago(heard.now - reply.heardAt)}`);
    return [
      section(
        "Indexes to create",
        h("div.who", {}, age || null, h("button", { name: "refresh" }, "Refresh")),
        given(heard, "queries", ({ create }) =>
          create.length
            ? firstOf(choices, "indexes to create", create, 5, (shown) => h("ul.stack", {}, shown.map(toCreate)))
            : empty("No index is missing", "None would save much of the work of the costliest shapes."),
        ),
      ),
      reply && lists(reply, choices),
    ];
  },
};
