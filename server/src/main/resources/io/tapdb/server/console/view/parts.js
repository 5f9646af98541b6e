// SPDX-License-Identifier: Apache-2.0
// What the views are made of.
import { NO_DATA, NO_RIGHT, NOT_ENABLED } from "../model/codes.js";
import { count, UNKNOWN } from "../model/format.js";
import { h, svg } from "./dom.js";

/** Each tone has a shape of its own, so that nothing is told by colour alone. */
const SIGNS = {
  good: "M8 1a7 7 0 100 14A7 7 0 008 1M5 8.2l2 2 4-4.2",
  warn: "M8 1.5L15 14H1zM8 6.2v3.2M8 11.7v.1",
  bad: "M5 1h6l4 4v6l-4 4H5l-4-4V5zM5.6 5.6l4.8 4.8m0-4.8l-4.8 4.8",
  quiet: "M8 1a7 7 0 100 14A7 7 0 008 1M5 8h6",
};

/** @param {Tone} tone */
export const sign = (tone) =>
  svg(`svg.sign.${tone}`, { viewBox: "0 0 16 16", "aria-hidden": "true" }, svg("path", { d: SIGNS[tone] }));

/** @type {(tone: Tone, text: string) => Element} */
export const badge = (tone, text) => h(`span.badge.${tone}`, {}, sign(tone), text);

/** @param {Child} text */
export const note = (text) => text && h("p.note", {}, text);

/** @type {(title: string, aside: Child, ...content: Child[]) => Element} */
export const section = (title, aside, ...content) =>
  h("section", { "data-key": title, "aria-label": title }, h("div.heading", {}, h("h2", {}, title), aside), content);

/** @type {(headline: string, explanation?: string, ...more: Child[]) => Element} */
export const empty = (headline, explanation, ...more) =>
  h("div.empty", {}, h("strong", {}, headline), note(explanation), more);

/** @param {string} text */
export const command = (text) => h("div.command", {}, h("code", {}, text), h("button", { name: "copy" }, "Copy"));

/** @param {import("../model/commands.js").Advice} advice */
export const advise = (advice) => h("div.advice", {}, note(`${advice.purpose}:`), command(advice.command));

/**
 * Buttons of which one is pressed.
 * @type {(name: string, label: string, options: Record<string, string>, chosen: string) => Element}
 */
export const choice = (name, label, options, chosen) =>
  h(
    "div.choice",
    { role: "group", "aria-label": label },
    Object.entries(options).map(([value, text]) =>
      h("button", { name, value, "aria-pressed": String(value === chosen) }, text),
    ),
  );

/** @param {number} [rows] */
export const omitted = (rows) => (rows ? note(`The node left out ${count(rows)} more; the shell shows all.`) : null);

/**
 * What a reply shows, or why there is none.
 * @type {<Name extends Endpoint>(heard: Heard, name: Name, show: (reply: NonNullable<Data[Name]>) => Child) => Child}
 */
export function given({ data, refusals, gone }, name, show) {
  const reply = data[name];
  const refusal = refusals[name];
  if (reply) {
    return show(reply);
  }
  switch (refusal?.code) {
    case undefined:
      return empty(gone ? "Not known" : "Loading…");
    case NO_RIGHT:
      return empty("You lack the right to see this", refusal.errmsg);
    case NOT_ENABLED:
      return empty("This node is not in a replica set");
    case NO_DATA:
      return empty("This member has no data to read", "Open the console of another one.");
    default:
      return empty("This node cannot tell", refusal?.errmsg);
  }
}

/**
 * The first items of a list, with a button for the others.
 * @type {<T>(choices: Choices, noun: string, items: T[], most: number, show: (shown: T[]) => Child) => Child}
 */
export function firstOf({ unfolded }, noun, items, most, show) {
  const all = unfolded.has(noun);
  const label = all ? `Show fewer ${noun}` : `Show all ${count(items.length)} ${noun}`;
  return [
    show(all ? items : items.slice(0, most)),
    items.length > most && h("button.more", { name: "unfold", value: noun, "aria-expanded": String(all) }, label),
  ];
}

/**
 * A table with a wide first column. On a narrow screen, each row is a card.
 * @type {<T>(rows: T[], key: (row: T) => unknown, columns: Record<string, (row: T) => Child>) => Element}
 */
export function table(rows, key, columns) {
  const head = Object.keys(columns).map((name) => h("th", { scope: "col" }, name));
  const body = rows.map((row) => {
    const cells = Object.entries(columns).map(([name, cell]) => h("td", { "data-label": name }, cell(row) || UNKNOWN));
    return h("tr", { "data-key": String(key(row)) }, cells);
  });
  return h("table", {}, h("thead", {}, h("tr", {}, head)), h("tbody", {}, body));
}
