// SPDX-License-Identifier: Apache-2.0
// How the set is, in the words at the top of the page.
import { archiverGap, LIST_SPANS, newestBackup, recentLoss } from "./backups.js";
import { NO_RIGHT, NOT_ENABLED } from "./codes.js";
import { admin, archive, backup } from "./commands.js";
import { clock, joined, plural } from "./format.js";
import { outcome } from "./jobs.js";
import { members, primaryOf } from "./members.js";
import { slowHeadline } from "./slowness.js";

/** @typedef {{ tone: Tone, headline: string, detail: string, findings: Finding[] }} Verdict */

/** The findings that are no problem for replSetHealth, but with which no set is simply healthy; the gravest first. */
const CAVEATS = {
  originSuperseded: "Another set has taken over from this one",
  writesLost: "The set runs, but has lost writes",
  replicaWritesLost: "The set runs, but lacks writes that a replica has saved",
  takeoverUnfinished: "The set runs, but its takeover is not finished",
  slowRequests: slowHeadline,
  backupMissing: "The set is healthy, but has no recent backup",
  backupLost: "The set is healthy, but a part of its backups is lost",
  archiverBehind: "The set is healthy, but its oplog archiver is behind",
};

/** @type {(heard: Heard) => Verdict | null} */
export function verdict({ data, refusals, now, gone }) {
  const { status, health } = data;
  if (gone) {
    const detail = `What you see is from ${clock(now)}. The page keeps trying.${status ? " The set may be well: open the console of another member." : ""}`;
    return { tone: "bad", headline: "This node does not answer", detail, findings: [] };
  }
  if (refusals.health?.code === NOT_ENABLED) {
    const slow = data.bottleneck?.slowRequests?.findings ?? [];
    const findings = [...slow, ...failedJobs(data), ...missingBackup(data)];
    return {
      tone: findings.length ? "warn" : "quiet",
      headline: slow.length ? slowHeadline(slow[0]) : "A standalone node",
      detail: slow.length ? "A standalone node has no failover." : "It has no failover.",
      findings,
    };
  }
  if (!data.login || refusals.health?.code === NO_RIGHT) {
    return null;
  }
  const primary = primaryOf(status);
  const detail = status ? summary(status) : "";
  if (!health) {
    return { tone: "quiet", headline: refusals.health?.errmsg ?? "Checking the set…", detail, findings: [] };
  }
  const unknown = health.problems.some((each) => each.problem === "primarySilent");
  const problems = [...health.problems, ...(primary && !unknown ? [] : lagging(data)), ...failedJobs(data)];
  const warnings = [...health.warnings, ...missingBackup(data)];
  const caveats = Object.entries(CAVEATS).flatMap(([problem, headline]) =>
    warnings
      .filter((each) => each.problem === problem)
      .map((finding) => ({ finding, headline: typeof headline === "string" ? headline : headline(finding) })),
  );
  const findings = withoutRepeatedCommands([
    ...new Set([...problems, ...caveats.map((each) => each.finding), ...warnings]),
  ]);
  if (status && !primary) {
    return { tone: "bad", headline: "The set has no primary", detail, findings };
  }
  if (health.writesStopped) {
    return { tone: "bad", headline: "The set takes no writes", detail, findings };
  }
  if (problems.length) {
    return { tone: "warn", headline: `The set has ${plural(problems.length, "problem")}`, detail, findings };
  }
  return caveats.length
    ? { tone: "warn", headline: caveats[0].headline, detail, findings }
    : { tone: "good", headline: "The set is healthy", detail, findings };
}

/** @type {(data: Data) => Finding[]} */
const failedJobs = ({ jobs }) =>
  (jobs?.rows ?? [])
    .filter((job) => job.enabled !== false && outcome(job.lastRun)[0] === "bad")
    .map(({ _id, lastRun }) => ({
      problem: "jobFailed",
      text: `The last run of the job ${_id} has failed: ${lastRun?.errmsg}`,
      command: `${admin({ runJob: _id })}  // on the primary, once the cause is gone`,
    }));

/** @type {(data: Data) => Finding[]} */
function missingBackup(data) {
  const newest = data.backups && newestBackup(data.backups);
  const loss = data.backups && recentLoss(data.backups);
  const gap = data.backups && archiverGap(data.backups);
  return [
    ...(newest?.isDue ? [{ problem: "backupMissing", text: newest.text, command: backup(data) }] : []),
    ...(loss ? [{ problem: "backupLost", text: loss, command: LIST_SPANS }] : []),
    ...(gap ? [{ problem: "archiverBehind", text: gap, command: archive(data) }] : []),
  ];
}

/** @param {Finding[]} findings */
const withoutRepeatedCommands = (findings) =>
  findings.map((each, i) =>
    findings.findIndex(({ command }) => command === each.command) < i ? { ...each, command: undefined } : each,
  );

/** @param {Replies["status"]} status */
function summary(status) {
  const primary = primaryOf(status);
  return joined(
    primary ? `${primary.name} is primary in term ${status.term}` : `Term ${status.term}`,
    `${status.members.filter((each) => each.health).length} of ${plural(status.members.length, "member")} up`,
  );
}

/**
 * What replSetHealth learns only from a primary that answers.
 * @param {Data} data
 */
const lagging = (data) =>
  members(data)
    .filter((each) => each.lagging)
    .map((each) => ({ problem: "memberBehind", text: `${each.host} is ${each.lagging}` }));
