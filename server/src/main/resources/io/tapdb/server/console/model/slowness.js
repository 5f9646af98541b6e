// SPDX-License-Identifier: Apache-2.0
// What the finding slowRequests says about where the time of slow requests goes.

/** @type {Record<string, string>} */
const CAUSES = {
  queue: "they wait for their turn",
  cpu: "they wait for a CPU",
  memory: "the node is short of memory",
  execution: "they do much work",
  disk: "they wait for the disk",
  replication: "they wait for other members",
  flowControl: "flow control holds them back",
  conflicts: "they wait for other writes",
};

const STEPS = {
  queue: "queue",
  execution: "execution",
  disk: "disk",
  replication: "replication",
  flowControl: "flow control",
  conflicts: "conflicts",
};

/**
 * A member of a later version may name a cause that this page does not know.
 * @param {Finding} finding
 */
export const slowHeadline = ({ bottleneck = "" }) =>
  bottleneck in CAUSES ? `Requests are slow: ${CAUSES[bottleneck]}` : "Requests are slow";

/**
 * The steps in which the slow requests have spent time, each with its place in a bar of length 100.
 * @param {Finding} finding
 */
export function timeShares(finding) {
  const shares = Object.entries(STEPS)
    .map(([step, label], colour) => ({ label, colour, share: finding[`${step}Percent`] ?? 0 }))
    .filter(({ share }) => finding.problem === "slowRequests" && share > 0);
  /** @param {typeof shares} some */
  const sum = (some) => some.reduce((total, { share }) => total + share, 0);
  return shares.map((each, i) => ({
    ...each,
    from: (100 * sum(shares.slice(0, i))) / sum(shares),
    length: (100 * each.share) / sum(shares),
  }));
}
