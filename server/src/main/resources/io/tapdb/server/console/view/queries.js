// SPDX-License-Identifier: Apache-2.0
// The shapes of requests by their cost, and the indexes to create or to drop.
import { ago, compact, count, dateTime, duration, joined, literal, percent, plural } from "../model/format.js";
import { h } from "./dom.js";
import { badge, command, empty, firstOf, given, note, section, table } from "./parts.js";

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

/** @param {Shape[]} rows */
const shapes = (rows) =>
  table(rows, (row) => row.queryShapeHash, {
    Shape: (row) => [h("strong", {}, row.command), " ", row.ns, request(row), why(row)],
    Examined: (row) => [compact(row.work), row.workSaved > 0 && h("p", {}, badge("warn", "lacks an index"))],
    Calls: (row) => count(row.execCount),
    "Per call": (row) => [
      `${compact(row.work / row.execCount)} examined`,
      !WRITES.includes(row.command) && note(`${compact(row.docsReturned / row.execCount)} returned`),
    ],
    Time: (row) => [
      `${duration(row.totalExecMicros / row.execCount / 1000)} a call`,
      note(`${duration(row.maxExecMicros / 1000)} at most`),
    ],
  });

/** @type {(advice: Replies["queries"]["create"][0], all: Shape[]) => Element} */
function toCreate(advice, all) {
  const served = all.filter((shape) => advice.shapes.includes(shape.queryShapeHash));
  const work = served.reduce((sum, shape) => sum + shape.work, 0);
  const saving = joined(
    `would have saved examining ${compact(advice.workSaved)} keys and documents`,
    work > 0 &&
      `${percent(Math.floor(Math.min(100, (100 * advice.workSaved) / work)))} of the work of ${plural(served.length, "shape")}`,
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

/** @type {(reply: NonNullable<Data["queries"]>, choices: Choices) => Child} */
function lists({ shapes: all, drop, warnings }, choices) {
  // the page reads these collections itself
  const rows = all.filter((shape) => !/^config\.job(s|Runs)$/.test(shape.ns));
  return [
    section(
      "Shapes by cost",
      note("Keys and documents examined, on all members"),
      rows.length
        ? firstOf(choices, "shapes", rows, 10, shapes)
        : empty("No requests yet", "Requests that differ only in their values have one shape."),
    ),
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
        given(heard, "queries", ({ create, shapes: all }) =>
          create.length
            ? firstOf(choices, "indexes to create", create, 5, (shown) =>
                h(
                  "ul.stack",
                  {},
                  shown.map((each) => toCreate(each, all)),
                ),
              )
            : empty("No index is missing", "None would save much of the work of the costliest shapes."),
        ),
      ),
      reply && lists(reply, choices),
    ];
  },
};
