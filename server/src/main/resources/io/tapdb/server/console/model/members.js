// SPDX-License-Identifier: Apache-2.0
// The members of the set, each below the one that it syncs from.
import { bytes, duration, joined, percent } from "./format.js";

/** @typedef {ReturnType<typeof member>} Member */
/** @typedef {{ member: Member, followers: Branch[] }} Branch */

const STAGES = /** @type {const} */ ([
  ["received", "lastWrittenWallTime", "receiving entries"],
  ["on disk", "lastDurableWallTime", "writing to its disk"],
  ["applied", "lastAppliedWallTime", "applying entries"],
]);

/** A secondary hears of the others only by heartbeats, so it may miss the last write of an idle set. */
const TOLERATED_LAG_MILLIS = { onPrimary: 2000, elsewhere: 15_000 };

/** @type {Record<string, [string, Tone]>} */
const ROLES = {
  PRIMARY: ["Primary", "good"],
  SECONDARY: ["Secondary", "good"],
  ARBITER: ["Arbiter", "good"],
  STARTUP: ["Starting", "warn"],
  STARTUP2: ["Initial sync", "warn"],
  RECOVERING: ["Recovering", "warn"],
  ROLLBACK: ["Rollback", "warn"],
  DOWN: ["Down", "bad"],
};

/**
 * A text that changes with the term, the configuration and any member's state.
 * @param {Data["status"]} status
 */
export const roles = (status) =>
  JSON.stringify([status?.term, status?.members.map((each) => [each.stateStr, each.configVersion])]);

/**
 * For a moment after an election, the old primary may be listed as one too.
 * @param {Data["status"]} status
 */
export const primaryOf = (status) =>
  status?.members
    .filter((each) => each.stateStr === "PRIMARY")
    .sort((a, b) => (b.electionDate ?? 0) - (a.electionDate ?? 0))
    .at(0);

/** @param {NonNullable<MemberStatus["line"]>} line */
const lineFacts = ({ roundTripMillis, bytesPerSecond, bytesIn, bytesSaved }) =>
  joined(
    `round trip from this node ${duration(roundTripMillis)}`,
    `${bytes(bytesPerSecond)}/s and ${bytes(bytesIn)} in all fetched`,
    bytesSaved > 0 && `${percent((100 * bytesSaved) / (bytesIn + bytesSaved))} saved by compression`,
  );

/**
 * @param {MemberStatus} row
 * @param {Replies["status"]} status
 * @param {MemberConfig} [config]
 */
function member(row, status, config) {
  const primary = primaryOf(status);
  const newest =
    primary?.lastAppliedWallTime || Math.max(...status.members.map((each) => each.lastAppliedWallTime ?? 0));
  const stages = STAGES.flatMap(([name, field, work]) =>
    row[field] ? [{ name, work, millis: Math.max(0, newest - row[field]) }] : [],
  );
  const delay = (config?.secondaryDelaySecs ?? 0) * 1000;
  const tolerated = delay + TOLERATED_LAG_MILLIS[primary?.self ? "onPrimary" : "elsewhere"];
  const lag = Math.max(0, ...stages.map((stage) => stage.millis));
  const slowest = config && lag > tolerated && stages.find((stage) => stage.millis > lag / 2);
  const [role, tone] = ROLES[row.health ? row.stateStr : "DOWN"] ?? [row.stateStr, "warn"];
  const tags = [
    config?.arbiterOnly && role !== "Arbiter" && "arbiter",
    config?.spare ? "spare" : config?.hidden && "hidden",
    delay > 0 && `delayed ${duration(delay)}`,
    row.self && "this node",
  ].filter((tag) => typeof tag === "string");
  return {
    host: row.name,
    role,
    tone: slowest ? "warn" : tone,
    tags,
    stages,
    term: row.self ? status.term : row.optime?.t,
    votes: config?.votes,
    priority: config?.priority,
    source: row.health && row !== primary ? row.syncSourceHost : "",
    line: row.health && row.line ? lineFacts(row.line) : "",
    lagging: slowest ? `${duration(lag)} behind, mostly in ${slowest.work}` : "",
    message: row.infoMessage || (row.health ? "" : row.lastHeartbeatMessage),
  };
}

/** @param {Data} data */
export const members = ({ status, config }) =>
  status?.members.map((row) =>
    member(
      row,
      status,
      config?.config.members.find((each) => each._id === row._id),
    ),
  ) ?? [];

/**
 * Has every member once, even if outdated reports of sync sources form a circle.
 * @param {Member[]} all
 */
export function syncTree(all) {
  const left = new Set(all);
  /** @type {(member: Member) => Branch[]} */
  const branch = (member) =>
    left.delete(member)
      ? [{ member, followers: all.filter((each) => each.source === member.host).flatMap(branch) }]
      : [];
  return [...all.filter((each) => each.role === "Primary"), ...all.filter((each) => !each.source), ...all].flatMap(
    branch,
  );
}
