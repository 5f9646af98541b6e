// SPDX-License-Identifier: Apache-2.0
// Backups and jobs.
import { archiver, LIST_SPANS, moments, newestBackup, recentLoss } from "../model/backups.js";
import { archive, backup } from "../model/commands.js";
import { ago, bytes, dateTime, duration, joined, plural } from "../model/format.js";
import { lastRuns, mendJob, outcome } from "../model/jobs.js";
import { h } from "./dom.js";
import { advise, badge, empty, firstOf, given, note, omitted, section, table } from "./parts.js";

/** @type {(place: BackupPlace, choices: Choices) => Child} */
function spans(place, choices) {
  /** @param {string[]} shown */
  const lines = (shown) => shown.map((text) => h("p", {}, text));
  return place.spans.length ? firstOf(choices, "spans", moments(place), 3, lines) : badge("bad", "nothing");
}

/** @type {(place: BackupPlace) => Child} */
const state = ({ problems, lost, held }) => [
  problems > 0 ? badge("warn", plural(problems, "problem")) : badge("good", "intact"),
  note(lost.length > 0 && `lost: ${lost.slice(-3).join(", ")}${lost.length > 3 ? ", …" : ""}`),
  note(held && "on hold: nothing is removed"),
];

/** @type {(rows: BackupPlace[], now: number, choices: Choices) => Child} */
const restorable = (rows, now, choices) =>
  section(
    "Moments that can be restored",
    note("As a backup tool last found them; the set never reads its backups"),
    table(rows, (row) => row.place, {
      Moments: (row) => spans(row, choices),
      Place: (row) => row.place,
      State: state,
      Checked: (row) => [ago(now - row.checked), note(dateTime(row.checked))],
    }),
    advise({ purpose: "To check them now, run in a terminal", command: LIST_SPANS }),
  );

/** @type {(reply: Replies["backups"], data: Data) => Child} */
function newest(reply, data) {
  const { inProgress, places = [] } = reply.backups;
  const loss = recentLoss(reply);
  const { isDue, text } = newestBackup(reply);
  return h(
    "div.card.stack",
    {},
    h("h3.large", {}, badge(isDue ? "warn" : "good", text)),
    loss && h("p", {}, badge("warn", loss)),
    inProgress > 0 && h("p", {}, `This node is serving ${plural(inProgress, "backup")} now.`),
    isDue
      ? advise({ purpose: "To take one, run in a terminal", command: backup(data) })
      : places.length === 0 &&
          advise({ purpose: "To see which moments can be restored, run in a terminal", command: LIST_SPANS }),
  );
}

/** @type {(reply: Replies["backups"], data: Data) => Child} */
function archived(reply, data) {
  const { tone, text, detail } = archiver(reply);
  return h(
    "div.card.stack",
    {},
    h("h3.large", {}, badge(tone, text)),
    note(detail),
    tone !== "good" && advise({ purpose: "To start an archiver, run in a terminal", command: archive(data) }),
  );
}

/** @param {BackupRun[]} rows */
const served = (rows) =>
  table(rows, (run) => run.begun, {
    "Data as of": (run) => dateTime(run.asOf),
    "Served by": (run) => run.member,
    Took: (run) => duration(run.ended - run.begun),
    Sent: (run) => bytes(run.bytes),
  });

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
    const { places = [], runs: taken = [] } = heard.data.backups?.backups ?? {};
    return [
      section(
        "Backups",
        null,
        given(heard, "backups", (reply) => [newest(reply, heard.data), archived(reply, heard.data)]),
      ),
      places.length > 0 && restorable(places, heard.now, choices),
      taken.length > 0 && section("Last backups", null, firstOf(choices, "backups", taken, 5, served)),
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
