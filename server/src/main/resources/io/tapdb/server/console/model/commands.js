// SPDX-License-Identifier: Apache-2.0
// The commands that the page suggests. People paste them, so a name is always quoted and can never become code.
import { literal } from "./format.js";

/** @typedef {{ purpose: string, command: string }} Advice */

/** @param {object} command */
export const admin = (command) => `db.adminCommand(${literal(command)})`;

/** @type {(status: Data["status"]) => string} */
export function backup(status) {
  const hosts = status?.members.map((member) => member.name).join(",");
  const uri = status ? `tapdb://${hosts}/?replicaSet=${encodeURIComponent(status.set)}` : "tapdb://HOST:PORT";
  return `tapdb backup '${uri.replaceAll("'", "'\\''")}' --dir DIR`;
}

/** @param {SessionId} session */
export function killSession({ id, uid }) {
  // without its owner, the id would mean a session of whoever runs the command
  const owner = uid ? `, uid: BinData(0, ${literal(JSON.parse(uid).$binary.base64)})` : "";
  return `db.adminCommand({killSessions: [{id: UUID(${literal(id)})${owner}}]})`;
}

const REPLACED_ORIGIN = 361;

/** @type {(link: LinkReport) => Advice[]} */
export function mendLink({ kind, state, origin, target, member, failedTask, error }) {
  if (state !== "STOPPED" && state !== "DISABLED") {
    return [];
  }
  const subject = kind === "Cluster" ? 1 : target;
  const which = kind === "Cluster" ? { role: "replica" } : kind === "Source" ? { from: origin } : {};
  const where = `on ${target.startsWith("local.") ? member : "the primary"}`;
  const start = admin({ startReplication: subject, ...which });
  if (state === "DISABLED") {
    return [{ purpose: `To go on, run ${where}`, command: start }];
  }
  if (failedTask?.code === REPLACED_ORIGIN) {
    return [{ purpose: `To replace the target's documents by those of the new origin, run ${where}`, command: start }];
  }
  const advice = [{ purpose: `Remove the cause, then run ${where}`, command: start }];
  // the error names a task only if that is a single change, which can be skipped
  if (failedTask && error?.startsWith(`task ${failedTask.task} `)) {
    const command = admin({ skipReplicationTask: subject, task: failedTask.task, ...which });
    advice.push({ purpose: "Or first leave this change out", command });
  }
  return advice;
}

/** @type {(state: string, task?: number | null) => Advice[]} */
export function mendReplica(state, task) {
  const advice = [{ purpose: "To go on, run on the replica's primary", command: "startClusterReplication()" }];
  if (task) {
    advice.push({ purpose: "Or first leave this change out", command: `skipClusterReplicationTask(${literal(task)})` });
  }
  return state === "ENABLED" ? [] : advice;
}
