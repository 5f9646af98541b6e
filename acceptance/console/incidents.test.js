// SPDX-License-Identifier: Apache-2.0
// The page in Chromium while something is wrong, on two sets of one member. The tests run in this order.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import { MongoClient } from "mongodb";
import { launch, misplaced, newPage, region, shows, visit } from "./browser.js";
import { MARKUP } from "./loaded-set.js";
import { directory, eventually, killAll, startTool, TestNode } from "./nodes.js";

const errors = [];
const clients = [];
let browser, page, a, b;

/** Starts a set of one member, with a client whose application has a name. */
async function startSet(name, parameter) {
  const node = new TestNode("--replSet", name, "--setParameter", parameter, "--setParameter", "enableTestCommands=1");
  await node.start();
  const client = new MongoClient(`mongodb://${node.host}/?directConnection=true`, { appName: MARKUP });
  clients.push(client);
  const run = (command) => client.db("admin").command(command);
  await run({ replSetInitiate: { _id: name, members: [{ _id: 0, host: node.host }] } });
  await eventually(async () => (await run({ hello: 1 })).isWritablePrimary);
  return { node, run, orders: client.db("shop").collection("orders") };
}

async function open({ node }, view) {
  await page.goto(node.url);
  await shows(page, "Live");
  await visit(page, view);
}

before(async () => {
  browser = await launch();
  page = await newPage(browser, errors);
  a = await startSet("a", "clusterReplicationSlaveNum=1");
  await a.orders.insertMany(Array.from({ length: 1000 }, (_, _id) => ({ _id, customer: _id })));
});

afterEach(async () => {
  assert.deepEqual(errors.splice(0), [], "the browser logs no error");
  assert.deepEqual(await misplaced(page), []);
});

after(async () => {
  await Promise.allSettled([browser?.close(), ...clients.map((client) => client.close())]);
  killAll();
});

test("the shapes have plans and applications, a time window and an order", async () => {
  await a.orders.find({ customer: 7 }).toArray();
  await Promise.all([1, 2, 3, 4, 5].map((_id) => a.orders.findOne({ _id })));
  await open(a, "Queries");
  const shapes = region(page, "Shapes by cost");
  const first = shapes.locator("tbody tr").first();
  await shows(first, "customer", "Plan: COLLSCAN", `Sent by: ${MARKUP}`);
  const asked = page.waitForRequest(/api\/queries\?window=1h&sort=calls$/);
  await shapes.getByRole("button", { name: "1 h" }).press("Enter");
  await shapes.getByRole("button", { name: "Calls", exact: true }).press("Enter");
  await asked;
  await shows(first, "Plan: IDHACK");
  await shows(shapes, "Counted since");
});

test("slow requests are named with where their time goes, above the charts of the machine", async () => {
  const block = (mode) =>
    a.run({
      configureFailPoint: "failCommand",
      mode,
      data: { failCommands: ["distinct"], blockConnection: true, blockTimeMS: 300 },
    });
  await block("alwaysOn");
  let isLoaded = true;
  const load = [1, 2, 3].map(async (_id) => {
    while (isLoaded) {
      await Promise.all([a.orders.distinct("_id", { _id }), a.orders.updateOne({ _id }, { $inc: { sold: 1 } })]);
    }
  });
  try {
    await open(a, "History");
    // on a busy machine the cause may be the CPU
    await shows(region(page, "Health"), "Requests are slow", "took longer than", "Their time:", /^queue\d+ %$/);
    await shows(page, "Sync latency");
  } finally {
    isLoaded = false;
    await Promise.all(load);
    await block("off");
  }
});

test("a mistake is listed with the command that shows what its undo would do", async () => {
  await a.orders.updateMany({}, { $set: { price: 0 } });
  await open(a, "Undo");
  const mistake = page.locator("tr", { hasText: "updateMany {} $set price" });
  await shows(page, "Old values reach back to");
  await shows(mistake, "shop.orders", MARKUP, "1,000", "possible");
  const [, id] = /undo: "(\w+)"/.exec(await mistake.locator(".command code").textContent());
  assert.equal((await a.run({ undo: id })).collections[0].restored, 1000);
});

test("the oplog archiver, and the moments that can be restored", async () => {
  startTool("backup", `tapdb://${a.node.host}`, "--follow", "--dir", join(directory, "archive"));
  await eventually(async () => (await a.run({ serverStatus: 1 })).backups.oplogAgeSeconds !== undefined);
  await open(a, "Backups & jobs");
  await shows(region(page, "Backups"), /The archived oplog ends .* ago/, "has reported the writes up to");
  await shows(region(page, "Moments that can be restored"), /archive$/, /\d\d:\d\d (only|to )/, "intact");
});

test("after a takeover that loses two writes, neither side is healthy or told to start the old direction", async () => {
  b = await startSet("b", `clusterReplicationMasterCtl=${a.node.host}`);
  await a.run({ setClusterReplication: "shop", enabled: true });
  await eventually(async () => (await b.orders.countDocuments()) === 1000);
  await eventually(async () => (await b.run({ clusterReplicationStatus: 1 })).metrics.unfinishedTasks === 0);
  await b.run({ stopClusterReplication: 1 });
  await a.orders.insertMany([{ _id: "first" }, { _id: "second" }]);
  await b.run({ setClusterReplication: 1, enabled: false });
  const showsEnded = async (set, ...health) => {
    await open(set, "Replication");
    await shows(region(page, "Health"), ...health);
    await shows(region(page, "Not running"), "taken over");
    assert.doesNotMatch(await page.locator("main").textContent(), /start(Cluster)?Replication/);
  };
  await showsEnded(b, "its takeover is not finished", "has taken over shop");
  await eventually(async () => (await a.run({ clusterReplicationStatus: 1 })).replicas[0].obsolete);
  await showsEnded(a, "Another set has taken over", "Keep applications away");

  await b.run({ setParameter: 1, clusterReplicationSlaveNum: 1, clusterReplicationMasterCtl: "" });
  await b.run({ setClusterReplication: "shop", enabled: true });
  await a.run({ setParameter: 1, clusterReplicationMasterCtl: b.node.host });
  await eventually(async () => (await a.orders.countDocuments()) === 1000);
  await showsEnded(a, "has lost writes", "has saved 2 documents of shop.orders", "tapdb rollback list");
});
