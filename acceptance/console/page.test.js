// SPDX-License-Identifier: Apache-2.0
// The page in Chromium, on a real set under load. The tests share that set and run in this order.
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { launch, logIn, misplaced, newPage, region, shows, VIEWS, visit } from "./browser.js";
import { LoadedSet, MARKUP, PASSWORD } from "./loaded-set.js";
import { eventually } from "./nodes.js";

const set = new LoadedSet();
const errors = [];
let browser, page, primary, secondary, occupied, killed;

async function open(node, user, prepare = () => {}) {
  const opened = await newPage(browser, errors);
  await prepare(opened);
  await opened.goto(node.url);
  if (user) {
    await logIn(opened, user, PASSWORD);
  }
  await shows(opened, "Live");
  return opened;
}

/** Runs the command that the page shows there. */
const paste = async (where) => set.runInShell(await where.locator(".command code").first().textContent());

before(async () => {
  browser = await launch();
  await set.start([{}, {}, {}]);
  [primary, secondary] = set.members;
  page = await open(primary, "monitor");
});

afterEach(() => {
  // no page can keep Chromium from logging a failed connection
  const isExpected = (error) => killed && error.startsWith(killed.url) && error.includes("net::ERR_");
  assert.deepEqual(
    errors.splice(0).filter((error) => !isExpected(error)),
    [],
    "the browser logs no error",
  );
});

after(() => Promise.all([browser?.close(), set.stop()]));

test("the page comes from the node, in less than 300 KB", async (t) => {
  const files = await page.evaluate(() =>
    performance
      .getEntries()
      .filter((each) => "encodedBodySize" in each && each.initiatorType !== "fetch")
      .map((each) => each.toJSON()),
  );
  const size = files.reduce((sum, file) => sum + file.encodedBodySize, 0);
  t.diagnostic(`${files.length} files, ${size} bytes compressed`);
  assert.ok(files.every((file) => file.name.startsWith(primary.url)));
  assert.ok(size > 0 && size < 300_000);
});

test("the set at a glance", async () => {
  await shows(
    region(page, "Health"),
    `${primary.host} is primary in term`,
    "3 of 3 members up",
    "is STOPPED",
    `job ${MARKUP} has failed`,
  );
  await shows(page.getByLabel(primary.host), "Primary", "this node");
  await shows(
    page.getByLabel(secondary.host),
    "Secondary",
    /term \d/,
    "1 vote",
    "syncs from",
    "received",
    "on disk",
    "applied",
    /version \d.* · up \d.* · disk [\d.]+ % of \d/,
  );
  assert.equal(await page.getByLabel(secondary.host).getByRole("link").getAttribute("href"), secondary.url);
});

test("the last hour, read by keyboard", async () => {
  await visit(page, "History");
  await shows(page, "Operations", "Read latency", "p99", "CPU", "Connections", "record cache", "Disk");
  await shows(page, "Majority lag", "Flow control", "Oplog window", "Mirrored reads");
  await shows(region(page, "Events"), "Start", `${primary.host} became primary`);
  assert.ok((await page.locator(".plot canvas").count()) >= 14);
  await shows(region(page, "Errors by code"), "NamespaceNotFound");
  const memory = page.getByRole("slider", { name: "Memory of the process" });
  assert.match(await memory.getAttribute("aria-valuetext"), /used [\d.,]+ [MG]iB, limit [\d.,]+ [MGT]iB/);
  const operations = page.getByRole("slider", { name: "Operations" });
  await eventually(async () => /insert [0.]*[1-9]/.test(await operations.getAttribute("aria-valuetext")));
  await operations.press("Home");
  assert.equal(await operations.getAttribute("aria-valuenow"), "0");
  await shows(page, /^at \d\d:/);
  await operations.press("End");
  await shows(page, /^per second$/);
  await operations.hover();
  await shows(page, /^at \d\d:/);
  await page.mouse.move(0, 0);
  await page.getByText("24 h").press("Enter");
  await shows(page, "A point stands for two minutes");
  await page.getByText("1 h", { exact: true }).press("Enter");
});

test("a costly shape gets an index to copy, and then no more advice", async () => {
  const costly = set.shop.collection(`costly${MARKUP}`);
  await costly.insertMany(Array.from({ length: 1000 }, (_, customer) => ({ customer, zone: "secret" })));
  await costly.createIndex({ zone: 1 });
  await Promise.all([1, 2, 3].map((customer) => costly.find({ customer }).toArray()));
  await visit(page, "Queries");
  await shows(region(page, "Shapes by cost"), `shop.costly${MARKUP}`, '{customer: {$eq: "?number"}}', "lacks an index");
  await shows(region(page, "Indexes to consider dropping"), "zone_1", "unused");
  const advice = region(page, "Indexes to create").locator("li", { hasText: "costly" });
  await paste(advice);
  assert.ok(await costly.indexExists("customer_1"));
  await page.getByText("Refresh").press("Enter");
  await advice.waitFor({ state: "detached" });
});

test("collections and indexes with their sizes", async () => {
  await visit(page, "Data");
  await shows(region(page, "Databases"), "shop");
  await page.getByLabel("Find collections").fill(`shop.${MARKUP}`.toUpperCase());
  const rows = region(page, "Collections").locator("tbody tr");
  await eventually(async () => (await rows.count()) === 1);
  await rows.locator("summary").press("Enter");
  await shows(rows, `shop.${MARKUP}`, "_id_", /^\d+ K?i?B$/);
  await page.getByLabel("Find collections").clear();
  await set.indexForSearch();
  await visit(page, "Search");
  await shows(region(page, "Search indexes"), MARKUP, "shop.products", "ready", /^[\d.]+ K?i?B$/, "a missing index");
});

test("replication beyond the set", async () => {
  await visit(page, "Replication");
  await shows(
    page.locator(".graphs"),
    "shop.ORDERS",
    "shop.ARCHIVE",
    "Source",
    "Mirror",
    "Memory,",
    "STOPPED",
    "replica cluster",
  );
  await shows(region(page, "Not running"), `shop.notes → shop.${MARKUP}`, "Failed task", "startReplication");
  await shows(region(page, "Links"), `{text: ${JSON.stringify(MARKUP)}}`);
  await page.getByLabel("Find links").pressSequentially("report");
  assert.equal(await page.locator("tbody tr").count(), 1);
  await page.getByLabel("Find links").clear();
});

test("a standalone replica without access control", async () => {
  const other = await open(set.replica);
  await shows(other, "A standalone node");
  for (const view of [...VIEWS, "Replication"]) {
    await visit(other, view);
  }
  await shows(other.locator(".graphs"), "Cluster", "prices");
  await other.close();
});

test("backups and jobs", async () => {
  await visit(page, "Backups & jobs");
  await shows(page, /The newest backup is .* old/, "No oplog archiver has reported", /:\d\d only$/, "Served by");
  await shows(region(page, "Jobs"), "nightly", MARKUP, `runJob: ${JSON.stringify(MARKUP)}`);
  await shows(region(page, "Last runs"), "succeeded", "failed");
});

test("now", async () => {
  occupied = await set.occupy();
  await visit(page, "Now");
  await shows(region(page, "Running operations"), "delete shop.", "waits for an open transaction");
  await shows(region(page, "Open transactions"), "idle", "1 write");
  await shows(region(page, "Change streams"), "shop.ORDERS", /^[\d.]+ (ms|s|min)$/);
  await region(page, "Slow operations").locator("summary").first().waitFor();
});

test("focus, selection, scrolling and opened details survive refreshes", async () => {
  const row = region(page, "Running operations").locator("tr", { hasText: "delete shop." });
  await page.setViewportSize({ width: 1280, height: 300 });
  await row.locator("summary").press("Enter");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  const age = () => row.locator("td").nth(1).textContent();
  const first = await age();
  await eventually(async () => (await age()) !== first);
  await shows(row, JSON.stringify(MARKUP));
  assert.equal(await row.locator("button:focus").count(), 1);
  assert.match(await page.evaluate(() => getSelection().toString()), /^db.adminCommand\({killOp/);
  assert.ok(await page.evaluate(() => scrollY > 0));
});

test("Tab leads through the views", async () => {
  await page.locator("nav a").first().focus();
  for (const view of VIEWS) {
    assert.equal(await page.locator(":focus").textContent(), view);
    await page.keyboard.press("Tab");
  }
});

test("markup stays text, and no text overlaps or is cut off", async () => {
  for (const [width, colorScheme] of [
    [360, "dark"],
    [1280, "light"],
  ]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    for (const view of VIEWS) {
      await visit(page, view);
      assert.equal(await page.locator("img, body script, [onerror]").count(), 0);
      assert.deepEqual(await misplaced(page), [], `${view} at ${width} pixels`);
    }
  }
});

test("the commands mend what they say, whatever the names", async () => {
  await paste(region(page, "Open transactions"));
  await occupied.waiting;
  await visit(page, "Replication");
  await paste(region(page, "Not running"));
  await eventually(async () => !(await set.hasStoppedLink()));
});

test("a user without privileges sees nothing, nor does one without a login", async () => {
  const replies = [];
  const other = await open(primary, "nobody", (opened) =>
    opened.on("response", (response) => /api\/(?!login)/.test(response.url()) && replies.push(response.json())),
  );
  for (const view of VIEWS) {
    await visit(other, view);
    await shows(other, "You lack the right to see this");
    assert.doesNotMatch(await other.content(), /rs0|127\.0\.0\.1|shop|nightly|<canvas|<table/);
  }
  assert.deepEqual(new Set((await Promise.all(replies)).map((reply) => reply.code)), new Set([13]));
  await other.getByText("Log out").press("Enter");
  await logIn(other, "root", "wrong");
  await other.getByRole("alert").waitFor();
  assert.equal(await other.locator("nav, section").count(), 0);
  await other.close();
});

test("after kill -9 of the primary, an open page shows the election within two seconds", async (t) => {
  // The judged page has a clock that only the test moves, so a slow machine cannot use up its two seconds.
  const inFlight = new Set();
  const judged = await open(secondary, "root", (opened) => {
    opened.on("request", (request) => inFlight.add(request));
    opened.on("requestfinished", (request) => inFlight.delete(request));
    opened.on("requestfailed", (request) => inFlight.delete(request));
    return opened.clock.pauseAt(Date.now() + 3_600_000);
  });
  const passSeconds = async (seconds) => {
    for (let i = 0; i < seconds; i++) {
      await judged.clock.runFor(1000);
      await eventually(() => inFlight.size === 0);
    }
  };
  const measured = await open(secondary, "root");
  await shows(judged, `${primary.host} is primary`);
  await passSeconds(5);
  const others = set.members
    .slice(1)
    .map((node) => node.host)
    .join("|");
  const showsElection = (where) =>
    shows(where, new RegExp(`(${others}) is primary`), new RegExp(`(${others}) became primary`));

  const begun = Date.now();
  killed = primary;
  killed.kill();
  await showsElection(measured);
  t.diagnostic(`shown ${Date.now() - begun} ms after the kill, by the real clock`);
  await passSeconds(2);
  await showsElection(judged);
  await shows(measured.getByLabel(primary.host), "Down");
  assert.doesNotMatch(await measured.locator("main").textContent(), /exception/i);
  await visit(measured, "History");
  // a reload needs no password
  await measured.reload();
  await showsElection(measured);
  await Promise.all([judged.close(), measured.close()]);
});

test("the page says when its own node is gone, and goes on when that is back", async () => {
  await shows(page, "This node does not answer", "What you see is from");
  await killed.start();
  await visit(page, "Set");
  await shows(page.getByLabel(killed.host), "Secondary");
  await shows(page, "Live");
  await visit(page, "History");
  const operations = page.getByRole("slider", { name: "Operations" });
  // the load of the time before the kill: as a secondary, this node gets no insert
  await operations.press("Home");
  await eventually(async () => {
    await operations.press("ArrowRight");
    return /insert [0.]*[1-9]/.test(await operations.getAttribute("aria-valuetext"));
  });
});
