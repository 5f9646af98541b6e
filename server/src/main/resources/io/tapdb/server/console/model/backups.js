// SPDX-License-Identifier: Apache-2.0
// What the backup tools have told the set: whether it has a recent backup, and to which moments it can be restored.
import { dateTime, duration } from "./format.js";

/** A day, and some time for a nightly backup to end. */
const OLD_SECONDS = 26 * 3600;

/** As for the alert TapDBOplogBackupBehind. */
const BEHIND_SECONDS = 15 * 60;

/** An archiver that has been silent for so long was presumably stopped on purpose. */
const GIVEN_UP_SECONDS = 7 * 86_400;

/** @param {Replies["backups"]} reply */
export const newestBackup = ({ backups: { newestAgeSeconds: age } }) => ({
  isDue: age === undefined || age > OLD_SECONDS,
  text: age === undefined ? "No backup is on record" : `The newest backup is ${duration(Math.max(1, age) * 1000)} old`,
});

export const LIST_SPANS = "tapdb restore --spans --dir DIR";

/** @param {Replies["backups"]} reply */
export const recentLoss = ({ backups: { lossAgeSeconds: age } }) =>
  age !== undefined && age <= OLD_SECONDS
    ? `A backup or a part of the stored oplog was found lost ${duration(Math.max(1, age) * 1000)} ago`
    : undefined;

/**
 * The state of tapdb backup --follow. The set knows only how far that has reported the oplog as stored, not whether
 * it still runs.
 * @type {(reply: NonNullable<Data["backups"]>) => { tone: Tone, text: string, detail: string }}
 */
export function archiver({ backups: { oplogAgeSeconds: age }, heardAt = 0 }) {
  if (age === undefined) {
    const detail = "Without one, the set can be restored only to the moments of its backups.";
    return { tone: "quiet", text: "No oplog archiver has reported", detail };
  }
  const millis = Math.max(1, age) * 1000;
  return {
    tone: age > BEHIND_SECONDS ? "warn" : "good",
    text: `The archived oplog ends ${duration(millis)} ago`,
    detail: `The archiver has reported the writes up to ${dateTime(heardAt - millis)} as stored.`,
  };
}

/** @param {NonNullable<Data["backups"]>} reply */
export function archiverGap(reply) {
  const { tone, text } = archiver(reply);
  return tone === "warn" && (reply.backups.oplogAgeSeconds ?? 0) <= GIVEN_UP_SECONDS
    ? `${text}. Read the output of the archiver, and start it if it has ended`
    : undefined;
}

/**
 * The moments that a place could restore when it was checked, the newest first. A gap stays a gap.
 * @param {BackupPlace} place
 */
export const moments = ({ spans }) =>
  spans.toReversed().map(({ from, to }) => {
    const [first, last] = [dateTime(from), dateTime(to)];
    return first === last ? `${first} only` : `${first} to ${last}`;
  });
