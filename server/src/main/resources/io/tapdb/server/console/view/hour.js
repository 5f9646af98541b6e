// SPDX-License-Identifier: Apache-2.0
// The last hour. The insides of the charts are drawn by plots.js.
import { charts } from "../model/charts.js";
import { clock } from "../model/format.js";
import { h, svg } from "./dom.js";
import { eventList } from "./events.js";
import { empty, given, note, section } from "./parts.js";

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
    {},
    h("figcaption", {}, h("h3", {}, title), note(isLive ? unit : `at ${clock(time[index])}`)),
    plot,
    h("ul.legend", {}, legend),
  );
}

/** @type {View} */
export const hourView = {
  id: "hour",
  title: "Last hour",
  polls: { samples: 5 },
  render(heard, choices) {
    const shown = charts(heard, choices);
    const ranges = [5, 15, 60].map((value) =>
      h("button", { name: "minutes", value, "aria-pressed": String(value === choices.minutes) }, `${value} min`),
    );
    const figures = given(heard, "samples", () =>
      shown?.time.length
        ? [
            h(
              "div.charts",
              {},
              shown.all.map((chart) => figure(chart, shown)),
            ),
            note("Point at a chart, or focus it and use the arrow keys, to read the values of a moment."),
          ]
        : empty("No samples yet", "This node has just started. It takes one every five seconds."),
    );
    return h(
      "div.columns",
      {},
      section("This node", h("div.choice", {}, ranges), figures),
      eventList(heard, choices, shown?.marks ?? heard.data.events?.events ?? []),
    );
  },
};
