// SPDX-License-Identifier: Apache-2.0
// Connects the parts: the poller hears the node, model/ decides what that means, and view/ draws it.
import { charts, step } from "./model/charts.js";
import { USUAL_LISTING } from "./model/queries.js";
import { Poller } from "./poller.js";
import { backupsView } from "./view/backups.js";
import { dataView } from "./view/data.js";
import { patch } from "./view/dom.js";
import { frame, title } from "./view/frame.js";
import { hourView } from "./view/hour.js";
import { linksView } from "./view/links.js";
import { nowView } from "./view/now.js";
import { drawPlots, timeAt } from "./view/plots.js";
import { queriesView } from "./view/queries.js";
import { searchView } from "./view/search.js";
import { setView } from "./view/set.js";
import { undoView } from "./view/undo.js";

const VIEWS = [setView, hourView, queriesView, dataView, searchView, linksView, backupsView, undoView, nowView];

/** @type {Choices} */
const choices = { minutes: 60, moment: null, search: "", contains: "", listing: USUAL_LISTING, unfolded: new Set() };
const poller = new Poller(render);
let view = setView;

function render() {
  document.title = title(poller.heard);
  patch(document.body, frame(poller.heard, choices, VIEWS, view, poller));
  drawPlots(view === hourView ? charts(poller.heard, choices) : null);
}

function watch() {
  poller.watch(view.polls(choices));
}

function navigate() {
  view = VIEWS.find((each) => `#${each.id}` === location.hash) ?? setView;
  watch();
  render();
}

/** @param {Partial<Choices>} changes */
function choose(changes) {
  Object.assign(choices, changes);
  render();
}

/** @param {HTMLButtonElement} button */
function relist({ name, value }) {
  choose({ listing: { ...choices.listing, [name]: value } });
  poller.narrow("queries", choices.listing);
  watch();
}

/** @type {Record<string, (button: HTMLButtonElement) => void>} */
const BUTTONS = {
  minutes({ value }) {
    choose({ minutes: Number(value), moment: null });
    watch();
  },
  refresh: watch,
  window: relist,
  sort: relist,
  logout: () => poller.logOut(),
  unfold({ value }) {
    if (!choices.unfolded.delete(value)) {
      choices.unfolded.add(value);
    }
    render();
  },
  copy(button) {
    getSelection()?.selectAllChildren(button.previousSibling ?? button);
    // unlike navigator.clipboard, this also works without TLS
    document.execCommand("copy");
  },
};

addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement) {
    BUTTONS[target.name]?.(target);
  }
});
addEventListener("input", ({ target }) => {
  if (target instanceof HTMLInputElement && target.name === "contains") {
    poller.narrow("sizes", { contains: target.value });
    choose({ contains: target.value });
  } else if (target instanceof HTMLInputElement && target.type === "search") {
    choose({ search: target.value });
  }
});
addEventListener("submit", (event) => {
  event.preventDefault();
  const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
  poller.logIn(String(form.get("user")), String(form.get("password")));
});
addEventListener("keydown", (event) => {
  if (event.target instanceof Element && event.target.matches(".plot") && !event.altKey && !event.metaKey) {
    const moment = step(charts(poller.heard, choices), event.key);
    if (moment !== undefined) {
      event.preventDefault();
      choose({ moment });
    }
  }
});
for (const type of /** @type {const} */ (["pointermove", "pointerdown"])) {
  addEventListener(type, (event) => {
    const moment = timeAt(event);
    if (moment !== choices.moment) {
      choose({ moment });
    }
  });
}
addEventListener("hashchange", navigate);
addEventListener("resize", render);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", render);
document.addEventListener("visibilitychange", () => poller.renew());
setInterval(() => poller.tick(), 1000);
navigate();
