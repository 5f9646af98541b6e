// SPDX-License-Identifier: Apache-2.0
// The set at a glance.
import { reachConsole } from "../model/commands.js";
import { duration, joined, plural } from "../model/format.js";
import { members, primaryOf, syncTree } from "../model/members.js";
import { processOf } from "../model/processes.js";
import { h, svg } from "./dom.js";
import { eventList } from "./events.js";
import { advise, badge, given, note, section } from "./parts.js";

/** @import { Branch, Member } from "../model/members.js" */

const FULL_BAR_MILLIS = 10_000;

/** @param {Member["stages"][0]} stage */
function lagBar({ name, millis }) {
  const width = `${Math.min(100, Math.round((100 * millis) / FULL_BAR_MILLIS))}%`;
  const bar = svg("svg.bar", { "aria-hidden": "true" }, svg("rect", { width, height: "100%" }));
  return h("div", {}, h("dt", {}, name), h("dd", {}, duration(millis), bar));
}

/** @param {ReturnType<typeof processOf>} process */
const processFacts = (process) =>
  process &&
  note([process.facts, process.disk && " · ", process.isNearlyFull ? badge("warn", process.disk) : process.disk]);

/** @type {(member: Member, heard: Heard) => Element} */
function card({ host, role, tone, tags, term = 0, votes, priority, source, line, stages, lagging, message }, heard) {
  const process = role === "Down" ? null : processOf(heard, host);
  const url = !tags.includes("this node") && process?.url;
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
        url && h("a.link", { href: url, title: `The console of ${host}` }, "Open its console"),
      ),
      note(facts),
      line && note(line),
      processFacts(process),
      (lagging || message) && h("p.trouble", {}, joined(lagging, message)),
    ),
    stages.length > 0 && h("dl.lag", { "aria-label": "Lag" }, stages.map(lagBar)),
  );
}

/** @type {(branches: Branch[], heard: Heard) => Child} */
const tree = (branches, heard) =>
  branches.length > 0 &&
  h(
    "ul.tree",
    {},
    branches.map(({ member, followers }) =>
      h("li", { "data-key": member.host }, card(member, heard), tree(followers, heard)),
    ),
  );

/** @type {View} */
export const setView = {
  id: "set",
  title: "Set",
  polls: () => ({ processes: 30, node: 30 }),
  render(heard, choices) {
    const { status, events } = heard.data;
    const reach = reachConsole(heard.data);
    const drawing = given(heard, "status", () => [
      tree(syncTree(members(heard.data)), heard),
      note([
        "Times are the lag at each stage of replication. ",
        !primaryOf(status)?.self &&
          "This node hears of the others by heartbeats; the primary's figures are more exact.",
      ]),
      reach && advise(reach),
    ]);
    const alone = !status && processOf(heard);
    return h(
      "div.columns",
      {},
      section(
        "Members",
        note(status && `An election takes ${plural(status.majorityVoteCount, "vote")}`),
        alone && h("div.card.stack", {}, h("h3", {}, "This node"), processFacts(alone)),
        drawing,
      ),
      eventList(heard, choices, events?.events ?? []),
    );
  },
};
