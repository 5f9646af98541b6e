// SPDX-License-Identifier: Apache-2.0
// The scheduled jobs and their last runs.
import { admin } from "./commands.js";
import { literal } from "./format.js";

/** @type {(run?: JobRun) => [Tone, string]} */
export function outcome(run) {
  if (!run?.ended) {
    return ["quiet", run ? "running" : "not run yet"];
  }
  return run.ok ? ["good", "succeeded"] : ["bad", "failed"];
}

/** @type {(job: Job) => import("./commands.js").Advice[]} */
export function mendJob({ _id, enabled, lastRun }) {
  if (enabled === false) {
    const command = `db.getSiblingDB("config").jobs.updateOne(${literal({ _id })}, {$set: {enabled: true}})`;
    return [{ purpose: "To resume it, run on the primary", command }];
  }
  return outcome(lastRun)[0] === "bad"
    ? [{ purpose: "Remove the cause, then run on the primary", command: admin({ runJob: _id }) }]
    : [];
}

/** @param {Replies["jobRuns"]} jobRuns */
export const lastRuns = ({ rows }) =>
  rows.flatMap(({ _id, runs }) => (runs ?? []).map((run) => ({ ...run, job: _id }))).sort((a, b) => b.begun - a.begun);
