// SPDX-License-Identifier: Apache-2.0
// A set with access control and something for every view: load, links, a replica cluster, a backup and jobs.
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { runInNewContext } from "node:vm";
import { Binary, MongoClient, UUID } from "mongodb";
import { directory, eventually, killAll, TIMEOUT_MILLIS, TestNode, tool } from "./nodes.js";

export const MARKUP = `<img src=x onerror=alert(1)>"'});&amp;</svg><script>`;
export const PASSWORD = "pass-word";

const parameters = (all) => Object.entries(all).flatMap(([name, value]) => ["--setParameter", `${name}=${value}`]);

export class LoadedSet {
  #running = true;

  /** Takes the options of each member in the set's configuration. */
  async start(members) {
    const key = join(directory, "key");
    writeFileSync(key, randomBytes(48).toString("base64"), { mode: 0o600 });
    const settings = parameters({
      clusterReplicationSlaveNum: 1,
      enableTestCommands: 1,
      indexAdviceWatchSeconds: 0,
      transactionLifetimeLimitSeconds: 3600,
    });
    this.members = members.map(() => new TestNode("--replSet", "rs0", "--auth", "--keyFile", key, ...settings));
    const first = this.members[0].host;
    this.replica = new TestNode(
      ...parameters({
        clusterReplicationMasterCtl: first,
        clusterReplicationExecutionUsername: "root",
        clusterReplicationExecutionPassword: PASSWORD,
      }),
    );
    await Promise.all(this.members.map((node) => node.start()));
    await this.#initiate(members.map((options, _id) => ({ _id, host: this.members[_id].host, ...options })));
    const address = `root:${PASSWORD}@${first}/?replicaSet=rs0&authSource=admin`;
    this.client = new MongoClient(`mongodb://${address}`, { serverSelectionTimeoutMS: TIMEOUT_MILLIS });
    this.admin = this.client.db("admin");
    this.shop = this.client.db("shop");
    await this.admin.command({ createUser: "nobody", pwd: PASSWORD, roles: [] });
    await this.admin.command({ createUser: "monitor", pwd: PASSWORD, roles: ["clusterMonitor"] });
    await this.#link();
    void this.#load();
    await Promise.all([
      this.replica.start(),
      this.#schedule(),
      tool("backup", `tapdb://${address}`, "--full-speed", "--dir", join(directory, "backup")),
    ]);
    await eventually(async () => (await this.admin.command({ clusterReplicationStatus: 1 })).replicas.length);
    await eventually(async () =>
      (await this.admin.command({ replSetGetStatus: 1 })).members.every((each) =>
        /PRIMARY|SECONDARY|ARBITER/.test(each.stateStr),
      ),
    );
  }

  async #initiate(members) {
    const client = new MongoClient(`mongodb://${members[0].host}/?directConnection=true`);
    try {
      const admin = client.db("admin");
      // a stalled machine must not cause an election; a dead primary is replaced without this timeout
      await admin.command({ replSetInitiate: { _id: "rs0", members, settings: { electionTimeoutMillis: 30_000 } } });
      await eventually(async () => (await admin.command({ hello: 1 })).isWritablePrimary);
      await admin.command({ createUser: "root", pwd: PASSWORD, roles: ["root"] });
    } finally {
      await client.close();
    }
  }

  async #link() {
    const { shop } = this;
    await shop.command({ create: "ORDERS", storage: "memory" });
    await shop.collection("RETURNS").insertOne({});
    await shop.command({ create: "ARCHIVE", sources: ["ORDERS", "RETURNS"] });
    await shop.command({ create: "REPORT", mirror: "ARCHIVE" });
    await this.client.db("prices").collection("daily").insertOne({});
    await this.admin.command({ setClusterReplication: "prices", enabled: true });
    // a mirror stops at once when its origin is replaced
    await shop.collection("notes").insertOne({ text: MARKUP });
    await shop.command({ create: MARKUP, mirror: { from: "notes", filter: { text: MARKUP } } });
    await eventually(() => shop.collection(MARKUP).findOne());
    await shop.dropCollection("notes");
    await shop.collection("notes").insertOne({ text: MARKUP });
    await eventually(() => this.hasStoppedLink());
  }

  async #schedule() {
    for (const [_id, source] of [
      ["nightly", "shop.RETURNS"],
      [MARKUP, "shop.absent"],
    ]) {
      const run = { cloneCollection: "copies.returns", from: source, drop: true };
      await this.client
        .db("config")
        .collection("jobs")
        .insertOne({ _id, description: `copies ${source}`, at: "22:30", run });
    }
    await this.admin.command({ runJob: "nightly" });
    await this.admin.command({ runJob: MARKUP }).catch(() => "it is meant to fail");
  }

  /** Creates a search index, and searches one that does not exist. */
  async indexForSearch() {
    const products = await this.shop.createCollection("products");
    await products.createSearchIndex({ name: MARKUP, definition: { mappings: { dynamic: true } } });
    await products.aggregate([{ $search: { index: "mistyped", exists: { path: "a" } } }]).toArray();
  }

  async #load() {
    const orders = this.shop.collection("ORDERS");
    for (; this.#running; await setTimeout(100)) {
      await Promise.allSettled([orders.insertOne({ at: new Date() }), orders.findOne()]);
    }
  }

  /** Leaves a slow operation in the log, a change stream, a transaction, and a write that waits for it. */
  async occupy() {
    const stock = this.shop.collection("stock");
    await stock.insertOne({ _id: 1 });
    const stream = this.shop.collection("ORDERS").watch();
    await stream.next();
    const session = this.client.startSession();
    session.startTransaction();
    await stock.updateOne({ _id: 1 }, { $set: { sold: true } }, { session });
    await stock.deleteOne({ _id: 1 }, { maxTimeMS: 300 }).catch(() => "it is meant to time out");
    return { waiting: Promise.allSettled([stock.deleteOne({ _id: 1 }, { comment: MARKUP })]) };
  }

  /** Runs a line as a shell would. */
  async runInShell(line) {
    const getSiblingDB = (database) => ({
      getCollection: (name) => ({ createIndex: (key) => this.client.db(database).createIndex(name, { ...key }) }),
    });
    await runInNewContext(line, {
      db: { adminCommand: (command) => this.admin.command({ ...command }), getSiblingDB },
      UUID: (id) => new UUID(id),
      BinData: (type, text) => Binary.createFromBase64(text, type),
    });
  }

  async hasStoppedLink() {
    return (await this.admin.command({ replicationReport: 1 })).links.some((link) => link.state === "STOPPED");
  }

  async stop() {
    this.#running = false;
    await Promise.allSettled([this.client?.close()]);
    killAll();
  }
}
