// SPDX-License-Identifier: Apache-2.0
// Mirrors, sources, clones, replica clusters and readers elsewhere as one list of links, the worst first.
import { admin, mendLink, mendReplica } from "./commands.js";
import { ago, bytes, count, duration, joined, literal, plural } from "./format.js";

/**
 * @typedef {object} Place an end of a link
 * @property {string} name
 * @property {string[]} notes
 * @property {"file" | "memory" | "missing" | "remote" | "many"} shape
 * @property {number} [documents]
 *
 * @typedef {object} Link
 * @property {Place} from
 * @property {Place} to
 * @property {string} kind
 * @property {"stopped" | "waiting" | "disabled" | "running"} condition
 * @property {string} state in a word
 * @property {string} [filter]
 * @property {number | null} [lag] in documents
 * @property {string} [lagText]
 * @property {string} [carried]
 * @property {string} [size] of what it has carried
 * @property {string} [active]
 * @property {string} [error]
 * @property {string} [failedTask]
 * @property {import("./commands.js").Advice[]} [advice]
 */

export const CONDITIONS = /** @type {const} */ (["stopped", "waiting", "disabled", "running"]);

/** A replica reports to its origin every ten seconds. */
const SILENT_MILLIS = 30_000;

/** @type {(name: string, note: string) => Place} */
const remote = (name, note) => ({ name, notes: [note], shape: "remote" });

/** @type {(ns: string, member: string) => string} */
const fullName = (ns, member) => (ns.startsWith("local.") ? `${ns} on ${member}` : ns);

/** @type {(state: string, error?: string, activity?: string) => Pick<Link, "condition" | "state" | "error">} */
function stateOf(state, error, activity = "runs") {
  if (state === "ENABLED") {
    return error ? { condition: "waiting", state: "waits", error } : { condition: "running", state: activity };
  }
  return { condition: state === "STOPPED" ? "stopped" : "disabled", state: String(state), error };
}

/**
 * The direction of cluster replication that a takeover has ended, whatever state it is left in.
 * @type {(why: string) => Pick<Link, "condition" | "state" | "error" | "lag" | "lagText" | "advice">}
 */
const ended = (why) => ({
  condition: "disabled",
  state: "taken over",
  error: why,
  lag: null,
  lagText: undefined,
  advice: [],
});

const TAKEN_HERE = "This set has taken over the databases. It needs this link again only to switch back.";
const TAKEN_THERE = "Another set has taken over the databases. This direction is needed again only to switch back.";

/** @type {(data: Data, role: string) => Place} */
function thisSet({ cluster, status }, role) {
  const names = cluster?.databases.filter((each) => each.role === role).map((each) => each.dbName) ?? [];
  const listed = names.length > 3 || names.length === 0 ? plural(names.length, "database") : names.join(", ");
  return { name: `${status?.set ?? "this node"}: ${role} databases`, notes: [listed], shape: "file" };
}

/** @type {(link: LinkReport, place: (name: string) => Place, heard: Heard) => Link} */
function ownLink(link, place, { data, now }) {
  const { kind, lag, lagSeconds, failedTask: failed } = link;
  const isMissing = link.follows === null;
  const origin = link.follows ? place(link.follows) : remote(link.origin, "origin");
  const progress = link.copied === undefined ? link.phase : `${link.phase} ${count(link.copied)} %`;
  return {
    from: isMissing ? { name: link.origin, notes: ["does not exist"], shape: "missing" } : origin,
    to: kind === "Cluster" ? thisSet(data, "followed") : place(fullName(link.target, link.member)),
    kind,
    ...stateOf(
      link.state,
      link.error || (isMissing ? "its origin does not exist" : ""),
      link.phase === "following" ? "runs" : progress,
    ),
    filter: link.filter && literal(link.filter),
    lag,
    lagText:
      typeof lag === "number" ? count(lag) + (lag && lagSeconds ? ` (${duration(lagSeconds * 1000)})` : "") : undefined,
    carried: plural(link.documents ?? 0, "document"),
    size: link.bytes ? bytes(link.bytes) : undefined,
    active: link.lastSeen ? ago((data.links?.heardAt ?? now) - link.lastSeen) : "never",
    failedTask:
      failed &&
      joined(
        `Failed task ${failed.task}`,
        failed.ns,
        "_id" in failed && `_id ${literal(failed._id)}`,
        `error ${failed.code}`,
      ),
    advice: mendLink(link),
    ...(link.obsolete && ended(TAKEN_HERE)),
  };
}

/** @type {(replica: ReplicaReport, heard: Heard) => Link} */
function replicaLink(replica, { data, now }) {
  const failed = replica.tasks.find((task) => task.state === "FAILED");
  const lag = replica.tasks.filter((task) => task.state === "WAITING").reduce((sum, task) => sum + task.operations, 0);
  const silence = (data.cluster?.heardAt ?? now) - replica.lastPullTime;
  const isPaused = data.cluster?.originState === "DISABLED";
  const error = silence > SILENT_MILLIS ? `the replica last asked ${ago(silence)}` : "";
  return {
    from: thisSet(data, "carried"),
    to: remote(replica.label, "replica cluster"),
    kind: "Cluster",
    ...stateOf(isPaused ? "DISABLED" : replica.state, String(failed?.details ?? error)),
    lag,
    lagText: lag ? `≥ ${count(lag)}` : "0",
    carried: plural(replica.lastFinishedTaskId, "task"),
    active: ago(silence),
    failedTask: failed?.taskId ? `Failed task ${literal(failed.taskId)}` : undefined,
    advice: isPaused
      ? [{ purpose: "To go on, run on the primary", command: admin({ startReplication: 1, role: "origin" }) }]
      : mendReplica(replica.state, failed?.taskId),
    ...(replica.obsolete && ended(TAKEN_THERE)),
  };
}

/**
 * A named reader, or a link of another set, whose state is known only there.
 * @type {(reader: Replies["links"]["readers"][0], from: Place, now: number) => Link}
 */
const readerLink = (reader, from, now) => ({
  from,
  to: remote(reader.name, "outside this set"),
  kind: "Reader",
  condition: "running",
  state: "registered",
  active: reader.lastContact ? ago(now - reader.lastContact) : undefined,
});

/** @type {(heard: Heard) => Link[]} */
export function links(heard) {
  const { links: report, cluster } = heard.data;
  const collections = new Map(report?.collections.map((each) => [fullName(each.ns, each.writer), each]));
  /** @type {(name: string) => Place} */
  const place = (name) => {
    const { storage, documents = 0 } = collections.get(name) ?? {};
    const notes = storage ? [`${storage}, ${plural(documents, "document")}`] : [];
    return { name, notes, documents, shape: storage === "Memory" ? "memory" : "file" };
  };
  const readers = report?.readers.filter((each) => !each.target && !each.name.endsWith("/(databases)")) ?? [];
  return [
    ...(cluster?.replicas ?? []).map((each) => replicaLink(each, heard)),
    ...(report?.links ?? []).map((each) => ownLink(each, place, heard)),
    ...readers.map((each) => readerLink(each, place(each.ns), report?.heardAt ?? heard.now)),
  ].sort((a, b) => CONDITIONS.indexOf(a.condition) - CONDITIONS.indexOf(b.condition));
}

/** @type {(all: Link[], search: string) => Link[]} */
export function matching(all, search) {
  const words = search.toLowerCase().split(/\s+/);
  return all.filter(({ from, to, kind, state, condition }) => {
    const text = [from.name, to.name, kind, state, condition].join(" ").toLowerCase();
    return words.every((word) => text.includes(word));
  });
}
