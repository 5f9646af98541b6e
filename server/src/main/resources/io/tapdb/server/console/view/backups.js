// SPDX-License-Identifier: Apache-2.0
// Backups and jobs.
import { LIST_SPANS, newestBackup, recentLoss } from "../model/backups.js";
import { backup } from "../model/commands.js";
import { bytes, dateTime, duration, joined, plural } from "../model/format.js";
import { lastRuns, mendJob, outcome } from "../model/jobs.js";
import { h } from "./dom.js";
import { advise, badge, empty, firstOf, given, note, omitted, section, table } from "./parts.js";

/** @param {BackupPlace} place */
function moments({ spans }) {
  if (spans.length === 0) {
    return badge("bad", "nothing");
  }
  const { from, to } = spans[spans.length - 1];
  const earlier = `and ${plural(spans.length - 1, "earlier span")} since ${dateTime(spans[0].from)}`;
  return [`${dateTime(from)} to ${dateTime(to)}`, spans.length > 1 && note(earlier)];
}

/** @param {BackupPlace[]} rows */
const restorable = (rows) =>
  table(rows, (row) => row.place, {
    Place: (row) => [row.place, row.held && note("on hold: nothing is removed")],
    "Can restore": moments,
    State: (row) => (row.problems > 0 ? badge("warn", plural(row.problems, "problem")) : badge("good", "whole")),
    Checked: (row) => dateTime(row.checked),
  });

/** @type {(reply: Replies["backups"], data: Data) => Child} */
function backups(reply, data) {
  const { inProgress, runs, places = [] } = reply.backups;
  const loss = recentLoss(reply);
  const { isDue, text: headline } = newestBackup(reply);
  return [
    h(
      "div.card.stack",
      {},
      h("h3.large", {}, badge(isDue ? "warn" : "good", headline)),
      loss && h("p", {}, badge("warn", loss)),
      inProgress > 0 && h("p", {}, `This node is serving ${plural(inProgress, "backup")} now.`),
      advise(
        isDue
          ? { purpose: "To take one, run in a terminal", command: backup(data) }
          : {
              purpose: "To see which moments can be restored, run in a terminal",
              command: LIST_SPANS,
            },
      ),
    ),
    places.length > 0 && restorable(places),
    runs.length > 0 &&
      table(runs, (run) => run.begun, {
        "Data as of": (run) => dateTime(run.asOf),
        "Served by": (run) => run.member,
        Took: (run) => duration(run.ended - run.begun),
        Sent: (run) => bytes(run.bytes),
      }),
  ];
}

/** @param {Job[]} rows */
const jobs = (rows) =>
  table(rows, (job) => job._id, {
    Job: (job) => [h("strong", {}, job._id), note(job.description), mendJob(job).map(advise)],
    "Last run": (job) => badge(...outcome(job.lastRun)),
    "Daily at": (job) => joined(job.at, job.timezone),
    "Next run": (job) => (job.enabled === false ? "paused" : job.nextRun ? dateTime(job.nextRun) : null),
  });

/** @param {ReturnType<typeof lastRuns>} rows */
const runs = (rows) =>
  table(rows, (run) => [run.job, run.begun], {
    Job: (run) => [run.job, note(run.errmsg)],
    Result: (run) => badge(...outcome(run)),
    Took: (run) => (run.ended ? duration(run.ended - run.begun) : null),
    Begun: (run) => dateTime(run.begun),
  });

/** @type {View} */
export const backupsView = {
  id: "backups",
  title: "Backups & jobs",
  polls: () => ({ backups: 15, jobs: 15, jobRuns: 15 }),
  render(heard, choices) {
    const ran = heard.data.jobRuns ? lastRuns(heard.data.jobRuns) : [];
    return [
      section(
        "Backups",
        null,
        given(heard, "backups", (reply) => backups(reply, heard.data)),
      ),
      section(
        "Jobs",
        null,
        given(heard, "jobs", (reply) =>
          reply.rows.length
            ? [firstOf(choices, "jobs", reply.rows, 20, jobs), omitted(reply.omitted?.rows)]
            : empty("No jobs", "The shell's scheduleJob() has the primary copy a collection or a database every day."),
        ),
      ),
      ran.length > 0 && section("Last runs", null, firstOf(choices, "runs", ran, 10, runs)),
    ];
  },
};
