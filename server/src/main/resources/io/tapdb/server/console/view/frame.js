// SPDX-License-Identifier: Apache-2.0
// What surrounds every view: the bar, the verdict, and the login.
import { NO_LOGIN } from "../model/codes.js";
import { joined, percent } from "../model/format.js";
import { timeShares } from "../model/slowness.js";
import { verdict } from "../model/verdict.js";
import { h, svg } from "./dom.js";
import { badge, command, firstOf, given, note, sign } from "./parts.js";

/** @typedef {{ hasPassword: boolean, canLogOut: boolean }} Login */

/** @param {Heard} heard */
export const title = (heard) => joined(verdict(heard)?.headline, heard.data.status?.set, "TapDB");

/** @type {(heard: Heard, choices: Choices, views: View[], shown: View, login: Login) => Child} */
export function frame(heard, choices, views, shown, { hasPassword, canLogOut }) {
  if (heard.refusals.login?.code === NO_LOGIN) {
    return h(
      "main.login",
      {},
      loginForm(heard.gone ? "This node does not answer" : hasPassword && heard.refusals.login.errmsg),
    );
  }
  const { status, login } = heard.data;
  const user = login?.authInfo.authenticatedUsers[0];
  const tabs = views.map((view) =>
    h("a", { href: `#${view.id}`, "aria-current": view === shown ? "page" : "false" }, view.title),
  );
  const node = joined(status?.set, status?.members.find((each) => each.self)?.name, user && `${user.user}@${user.db}`);
  const session = [
    note(node),
    heard.gone ? badge("bad", "No answer") : login && badge("good", "Live"),
    canLogOut && h("button", { name: "logout" }, "Log out"),
  ];
  const content = given(heard, "login", () => shown.render(heard, choices));
  return [
    h("header", {}, brand(), h("nav", { "aria-label": "Views" }, tabs), h("div.session", {}, session)),
    h(
      "main",
      {},
      banner(heard, choices, shown === views[0] ? 3 : 1),
      h(heard.gone ? "div.view.outdated" : "div.view", { "data-key": shown.id }, content),
    ),
  ];
}

const brand = () => h("h1", {}, "TapDB");

/** @param {ReturnType<typeof timeShares>} shares */
function shareBar(shares) {
  /** @type {(colour: number, from: number, length: number) => Element} */
  const block = (colour, from, length) =>
    svg("rect", { x: `${from}%`, width: `${length}%`, height: "100%", fill: `var(--series-${colour})` });
  const blocks = shares.map(({ colour, from, length }) => block(colour, from, length));
  const legend = shares.map(({ label, colour, share }) =>
    h(
      "span",
      {},
      svg("svg", { width: 10, height: 10, "aria-hidden": "true" }, block(colour, 0, 100)),
      label,
      h("b", {}, percent(share)),
    ),
  );
  return (
    shares.length > 0 &&
    h("div.shares", {}, svg("svg.bar", { "aria-hidden": "true" }, blocks), h("p.legend", {}, "Their time:", legend))
  );
}

/** @type {(heard: Heard, choices: Choices, maxFindings: number) => Child} */
function banner(heard, choices, maxFindings) {
  const said = verdict(heard);
  /** @param {Finding} finding */
  const item = (finding) =>
    h(
      "li",
      { "data-key": finding.command ?? finding.problem },
      h("p", {}, finding.text),
      shareBar(timeShares(finding)),
      finding.command && command(finding.command),
    );
  return (
    said &&
    h(
      `section.verdict.${said.tone}`,
      { "aria-label": "Health" },
      h("div.headline", {}, h("h2", { "aria-live": "polite" }, sign(said.tone), said.headline), note(said.detail)),
      said.findings.length > 0 &&
        firstOf(choices, "findings", said.findings, maxFindings, (shown) => h("ul", {}, shown.map(item))),
    )
  );
}

/** @param {string | false} failure */
const loginForm = (failure) =>
  h(
    "form.card",
    {},
    brand(),
    note("Log in as a user of the database. Write NAME@DATABASE for one outside admin."),
    h(
      "label",
      {},
      "User",
      h("input", { name: "user", autocomplete: "username", autocapitalize: "none", required: "" }),
    ),
    h(
      "label",
      {},
      "Password",
      h("input", { name: "password", type: "password", autocomplete: "current-password", required: "" }),
    ),
    failure && h("p.failure", { role: "alert" }, badge("bad", failure)),
    h("button", {}, "Log in"),
  );
