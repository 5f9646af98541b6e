// SPDX-License-Identifier: Apache-2.0
// The set at a glance.
import { duration, joined, plural } from "../model/format.js";
import { members, primaryOf, syncTree } from "../model/members.js";
import { h, svg } from "./dom.js";
import { eventList } from "./events.js";
import { badge, given, note, section } from "./parts.js";

/** @import { Branch, Member } from "../model/members.js" */

const FULL_BAR_MILLIS = 10_000;

/** @param {Member["stages"][0]} stage */
function lagBar({ name, millis }) {
  const width = `${Math.min(100, Math.round((100 * millis) / FULL_BAR_MILLIS))}%`;
  const bar = svg("svg.bar", { "aria-hidden": "true" }, svg("rect", { width, height: "100%" }));
  return h("div", {}, h("dt", {}, name), h("dd", {}, duration(millis), bar));
}

/** @param {Member} member */
function card({ host, role, tone, tags, term = 0, votes, priority, source, stages, lagging, message }) {
  const facts = joined(
    term > 0 && `term ${term}`,
    votes !== undefined && `${votes ? plural(votes, "vote") : "no vote"} · priority ${priority}`,
    source && `syncs from ${source}`,
  );
  return h(
    `article.member.card.${tone}`,
    { "aria-label": host, "data-role": role },
    h(
      "div",
      {},
      h(
        "div.who",
        {},
        h("h3", {}, host),
        badge(tone, role),
        tags.map((tag) => h("span.tag", {}, tag)),
      ),
      note(facts),
      (lagging || message) && h("p.trouble", {}, joined(lagging, message)),
    ),
    stages.length > 0 && h("dl.lag", { "aria-label": "Lag" }, stages.map(lagBar)),
  );
}

/** @type {(branches: Branch[]) => Child} */
const tree = (branches) =>
  branches.length > 0 &&
  h(
    "ul.tree",
    {},
    branches.map(({ member, followers }) => h("li", { "data-key": member.host }, card(member), tree(followers))),
  );

/** @type {View} */
export const setView = {
  id: "set",
  title: "Set",
  polls: {},
  render(heard, choices) {
    const { status, events } = heard.data;
    const drawing = given(heard, "status", () => [
      tree(syncTree(members(heard.data))),
      note([
        "Times are the lag at each stage of replication. ",
        !primaryOf(status)?.self &&
          "This node hears of the others by heartbeats; the primary's figures are more exact.",
      ]),
    ]);
    return h(
      "div.columns",
      {},
      section("Members", note(status && `An election takes ${plural(status.majorityVoteCount, "vote")}`), drawing),
      eventList(heard, choices, events?.events ?? []),
    );
  },
};
