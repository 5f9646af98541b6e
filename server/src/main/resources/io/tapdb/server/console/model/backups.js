// SPDX-License-Identifier: Apache-2.0
// Whether the set has a recent backup, and whether its backups have lost something.
import { duration } from "./format.js";

/** A day, and some time for a nightly backup to end. */
const OLD_SECONDS = 26 * 3600;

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
