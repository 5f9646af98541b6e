// SPDX-License-Identifier: Apache-2.0
// The last hour or day. The insides of the charts are drawn by plots.js.
import { charts, sourceOf } from "../model/charts.js";
import { clock, count } from "../model/format.js";
import { h, svg } from "./dom.js";
import { eventList } from "./events.js";
import { choice, empty, firstOf, given, note, section, table } from "./parts.js";

/** @import { Chart, Charts } from "../model/charts.js" */

/** @type {(chart: Chart, shown: Charts) => Element} */
function figure({ id, title, unit, lines, stacked }, { time, index, isLive }) {
  const legend = lines.map(({ label, value, colour, dash, isDrawn }) => {
    const line = svg("path", {
      d: "M0 5h18",
      stroke: `var(--series-${colour})`,
      opacity: stacked ? 0.6 : 1,
      "stroke-width": stacked ? 8 : 2,
      "stroke-dasharray": dash.join(" ") || "none",
    });
    return h(
      "li",
      {},
      isDrawn && svg("svg", { width: 18, height: 10, "aria-hidden": "true" }, line),
      label,
      h("b", {}, value),
    );
  });
  const plot = h("div.plot", {
    id: `plot-${id}`,
    tabindex: 0,
    role: "slider",
    "aria-label": title,
    "aria-valuemax": time.length - 1,
    "aria-valuenow": index,
    "aria-valuetext": `${clock(time[index])}: ${lines.map((line) => `${line.label} ${line.value}`).join(", ")}`,
  });
  return h(
    "figure.card",
    // a plot cannot change its lines, so other lines get another element
    { "data-key": [id, ...lines.map((line) => line.label)].join() },
    h("figcaption", {}, h("h3", {}, title), note(isLive ? unit : `at ${clock(time[index])}`)),
    plot,
    h("ul.legend", {}, legend),
  );
}

/** @type {Record<string, string>} */
const PLACES = { command: "the command", write: "one write", writeConcern: "the write concern" };

/** @param {Replies["errors"]["errors"]["byCode"]} rows */
const errorTable = (rows) =>
  table(rows, (row) => [row.kind, row.code], {
    Error: (row) => h("strong", {}, row.codeName),
    Code: (row) => String(row.code),
    "What failed": (row) => PLACES[row.kind],
    Count: (row) => count(row.count),
  });

/** @type {(heard: Heard, choices: Choices) => Child} */
function errors({ data }, choices) {
  const rows = data.errors?.errors.byCode.toSorted((a, b) => b.count - a.count) ?? [];
  return (
    rows.length > 0 &&
    section("Errors by code", note("Since this node started"), firstOf(choices, "errors", rows, 5, errorTable))
  );
}

const RANGES = { 5: "5 min", 15: "15 min", 60: "1 h", 360: "6 h", 1440: "24 h" };

/** @type {View} */
export const hourView = {
  id: "hour",
  title: "History",
  polls: ({ minutes }) => ({ errors: 15, ...(sourceOf(minutes) === "day" ? { day: 60 } : { samples: 5 }) }),
  render(heard, choices) {
    const shown = charts(heard, choices);
    const ranges = choice("minutes", "Time window", RANGES, String(choices.minutes));
    const source = sourceOf(choices.minutes);
    const figures = given(heard, source, () =>
      shown?.time.length
        ? [
            h(
              "div.charts",
              {},
              shown.all.map((chart) => figure(chart, shown)),
            ),
            note([
              "Point at a chart, or focus it and use the arrow keys, to read the values of a moment.",
              source === "day" &&
                " A point stands for two minutes: their peak for p95, p99, open connections, process, heap, lag and" +
                  " waiting writes, otherwise their mean.",
            ]),
          ]
        : empty("No samples yet", "This node has just started. It takes one every five seconds."),
    );
    return h(
      "div.columns",
      {},
      h("div.view", {}, section("This node", ranges, figures), errors(heard, choices)),
      eventList(heard, choices, shown?.marks ?? heard.data.events?.events ?? []),
    );
  },
};
