// SPDX-License-Identifier: Apache-2.0
// Headless Chromium, and what the tests do with a page.
import { chromium } from "playwright-core";
import { TIMEOUT_MILLIS } from "./nodes.js";

export const VIEWS = ["Set", "History", "Queries", "Data", "Search", "Replication", "Backups & jobs", "Undo", "Now"];

export const launch = () =>
  chromium.launch({
    executablePath: process.env.TAPDB_CHROMIUM,
    // Chromium has no sandbox for root
    chromiumSandbox: process.getuid?.() !== 0,
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  });

/** A page that adds to `errors` what the browser complains about. */
export async function newPage(browser, errors) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ignoreHTTPSErrors: true });
  page.setDefaultTimeout(TIMEOUT_MILLIS);
  page.on(
    "console",
    (message) => message.type() === "error" && errors.push(`${message.location().url} ${message.text()}`),
  );
  page.on("pageerror", (error) => errors.push(error.stack));
  return page;
}

export async function logIn(page, user, password) {
  await page.getByLabel("User").fill(user);
  await page.getByLabel("Password").fill(password);
  await page.keyboard.press("Enter");
}

/** Waits until each of the texts is visible there. */
export async function shows(where, ...texts) {
  for (const text of texts) {
    await where.getByText(text).filter({ visible: true }).first().waitFor();
  }
}

export const region = (page, name) => page.locator(`section[aria-label="${name}"]`);

export async function visit(page, view) {
  await page.locator("nav").getByText(view).press("Enter");
  await shows(page.locator("[aria-current=page]"), view);
  await page.getByText("Loading…").first().waitFor({ state: "detached" });
}

/** The texts that reach beyond their box or the window, or lie on top of another. */
export const misplaced = (page) =>
  page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    const faults = document.documentElement.scrollWidth > innerWidth ? ["the page scrolls sideways"] : [];
    const placed = [];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { data, parentElement: parent } = texts.currentNode;
      const range = new Range();
      range.selectNode(texts.currentNode);
      const box = (
        parent.closest("g")?.querySelector("rect:last-of-type") ?? parent.closest("td, .card, section, body")
      ).getBoundingClientRect();
      for (const a of parent.checkVisibility() ? range.getClientRects() : []) {
        if (a.left < box.left - 1 || a.right > box.right + 1) {
          faults.push(`${data} leaves its box`);
        }
        const other = placed.find(
          ([b]) =>
            Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
            Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3,
        );
        if (other) {
          faults.push(`${data} overlaps ${other[1]}`);
        }
        placed.push([a, data]);
      }
    }
    return faults;
  });
