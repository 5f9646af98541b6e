// SPDX-License-Identifier: Apache-2.0
// Draws a group of connected links with the colours and shapes of `tapdb report --dot`.
import { wrap } from "../model/graph.js";
import { layOut, layOutSideways } from "../model/layout.js";
import { h, svg } from "./dom.js";

/** @import { Link, Place } from "../model/links.js" */
/** @import { Layout, Point } from "../model/layout.js" */
/** @typedef {{ lines: { text: string, bold: boolean }[], width: number, height: number }} Label */

const LINE = 16;
const SMALLEST_SCALE = 0.65;
const LONGEST_FILTER = 60;
const MAX_LAYOUTS = 2000;

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
/** @type {Map<string, Layout>} */
const layouts = new Map();

/** @type {(head: string, notes: string[], room: number, padding: number) => Label} */
function label(head, notes, room, padding) {
  const family = getComputedStyle(document.body).fontFamily;
  const lines = [head, ...notes].filter(Boolean).flatMap((whole, i) => {
    ruler.font = `${i === 0 ? "bold " : ""}12px ${family}`;
    return wrap(whole, (line) => ruler.measureText(line).width <= room).map((text) => ({
      text,
      bold: i === 0,
      width: ruler.measureText(text).width,
    }));
  });
  // in steps, so that a changing count seldom moves anything
  const width = Math.ceil(Math.max(...lines.map((line) => line.width)) / 10) * 10;
  return { lines, width: width + 2 * padding, height: lines.length * LINE + 2 * padding };
}

/** @type {(link: Link, room: number) => Label} */
function edgeLabel({ kind, state, filter = "", lag, lagText }, room) {
  const shown = filter.length > LONGEST_FILTER ? `${filter.slice(0, LONGEST_FILTER)}…` : filter;
  return label(kind, [shown, state === "runs" ? "" : state, lag ? `lag ${lagText}` : ""], room, 3);
}

/**
 * @param {Link[]} links
 * @param {boolean} sideways
 * @param {number} room for a line of text
 */
function arrange(links, sideways, room) {
  const places = new Map(links.flatMap(({ from, to }) => [from, to]).map((place) => [place.name, place]));
  const names = [...places.keys()];
  const boxes = [...places.values()].map((place) => ({ place, ...label(place.name, place.notes, room, 9) }));
  const edges = links.map((link) => ({
    link,
    from: names.indexOf(link.from.name),
    to: names.indexOf(link.to.name),
    ...edgeLabel(link, room * 0.8),
  }));
  const key = JSON.stringify([sideways, boxes, edges], ["from", "to", "width", "height"]);
  const layout = layouts.get(key) ?? (sideways ? layOutSideways : layOut)(boxes, edges);
  if (layouts.size >= MAX_LAYOUTS) {
    layouts.clear();
  }
  layouts.set(key, layout);
  return {
    ...layout,
    sideways,
    boxes: boxes.map((each, i) => ({ ...layout.boxes[i], ...each })),
    edges: edges.map((each, i) => ({ ...layout.edges[i], ...each })),
  };
}

/** @type {(at: Label & Point, rx: number) => Element} */
const rectangle = ({ x, y, width, height }, rx) =>
  svg("rect", { x: x - width / 2, y: y - height / 2, width, height, rx });

/** @param {Label & Point} at */
const text = ({ x, y, lines }) =>
  lines.map((line, i) =>
    svg(line.bold ? "text.name" : "text", { x, y: y + (i - (lines.length - 1) / 2) * LINE }, line.text),
  );

/** @param {Label & Point & { place: Place }} at */
const box = (at) =>
  svg(
    `g.box.${at.place.shape}`,
    {},
    at.place.shape === "many" && rectangle({ ...at, x: at.x + 4, y: at.y + 4 }, 2),
    rectangle(at, at.place.shape === "memory" ? 16 : 2),
    text(at),
  );

/** @param {Link} link */
function look({ condition, kind }) {
  return condition === "running" ? ({ Source: "source", Mirror: "mirror" }[kind] ?? "other") : condition;
}

/** @type {(looks: string, points: Point[], sideways?: boolean) => Element} */
function arrow(looks, points, sideways) {
  const line = d3.line().curve(sideways ? d3.curveBumpX : d3.curveBumpY);
  const [before, tip] = points.slice(-2);
  const angle = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  return svg(
    `g.arrow.${looks}`,
    {},
    svg("path.line", { d: line(points.map(({ x, y }) => [x, y])) ?? "" }),
    svg("path", { d: "M1 0l-10 -4.5v9z", transform: `translate(${tip.x} ${tip.y}) rotate(${angle})` }),
  );
}

/**
 * Top down if that fits; else with narrower boxes, or from left to right; else it scrolls.
 * @type {(links: Link[], room: number) => Element}
 */
export function picture(links, room) {
  let best = arrange(links, false, 160);
  for (const [sideways, line] of /** @type {const} */ ([
    [false, 90],
    [true, 160],
    [true, 90],
  ])) {
    const other = best.width * 0.9 > room ? arrange(links, sideways, line) : best;
    best = other.width < best.width ? other : best;
  }
  const { width, height, boxes, edges } = best;
  const scale = Math.max(SMALLEST_SCALE, Math.min(1, room / width));
  const scrolls = width * SMALLEST_SCALE > room;
  const description = links
    .map((link) => `${link.kind} from ${link.from.name} to ${link.to.name}: ${link.state}`)
    .join("; ");
  return h(
    "figure.graph.card",
    { "data-key": links[0].to.name, ...(scrolls && { tabindex: 0 }) },
    scrolls && h("figcaption.note", {}, "Scroll sideways for the rest, or search for a name."),
    svg(
      "svg",
      { width: Math.floor(width * scale), viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": description },
      edges.map((edge) => arrow(look(edge.link), edge.points, best.sideways)),
      edges.map((edge) => svg(`g.label.${look(edge.link)}`, {}, rectangle(edge, 4), text(edge))),
      boxes.map(box),
    ),
  );
}

export function legend() {
  const arrows = {
    source: "source",
    mirror: "mirror",
    other: "cluster, clone, reader",
    waiting: "waits",
    stopped: "stopped",
    disabled: "disabled",
  };
  const boxes = { file: "on files", memory: "in memory", missing: "does not exist" };
  /** @type {(drawing: Element, meaning: string) => Element} */
  const entry = (drawing, meaning) =>
    h("li", {}, svg("svg", { width: 30, height: 14, "aria-hidden": "true" }, drawing), meaning);
  return h(
    "ul.legend",
    { "aria-label": "Legend" },
    Object.entries(arrows).map(([looks, meaning]) =>
      entry(
        arrow(looks, [
          { x: 0, y: 7 },
          { x: 28, y: 7 },
        ]),
        meaning,
      ),
    ),
    Object.entries(boxes).map(([shape, meaning]) =>
      entry(
        svg(`g.box.${shape}`, {}, svg("rect", { x: 1, y: 1, width: 27, height: 12, rx: shape === "memory" ? 6 : 0 })),
        meaning,
      ),
    ),
  );
}
