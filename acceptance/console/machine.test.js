// SPDX-License-Identifier: Apache-2.0
// What the page shows of a node's machine, and of the time of slow requests.
import assert from "node:assert/strict";
import { test } from "node:test";
import { charts } from "./page/model/charts.js";
import { NOT_ENABLED } from "./page/model/codes.js";
import { timeShares } from "./page/model/slowness.js";
import { verdict } from "./page/model/verdict.js";

const SLOW = {
  problem: "slowRequests",
  bottleneck: "cpu",
  queuePercent: 75,
  diskPercent: 25,
  conflictsPercent: 0,
  cpuBusyPercent: 99,
};

/** The legends of the charts that a machine may lack. */
function legends(series) {
  const samples = { intervalMillis: 5000, time: [0, 5000], series };
  return charts({ data: { samples }, now: 5000 }, { minutes: 5, moment: null })
    .all.filter((chart) => chart.measured)
    .map((chart) => chart.lines.map((line) => `${line.label} ${line.value}`));
}

test("a figure that the machine lacks is not drawn, and never as zero", () => {
  const none = [null, null];
  assert.deepEqual(legends({}), []);
  assert.deepEqual(
    legends({
      machine: { cpuWaiting: [0, 240], cpuThrottled: none, ioWaiting: none, swapIns: [0, 0] },
      syncLatency: { mean: [3, null], max: [9, null] },
    }),
    [["node waits for a CPU 240 %"], ["mean –", "max –"], ["pages read back 0"]],
  );
});

test("slow requests are the headline, of a set and of a standalone node", () => {
  const ofSet = (finding) =>
    verdict({ data: { login: {}, health: { problems: [], warnings: [finding] } }, refusals: {} });
  const alone = (bottleneck) =>
    verdict({ data: { login: {}, bottleneck }, refusals: { health: { code: NOT_ENABLED } } });
  for (const { tone, headline, findings } of [ofSet(SLOW), alone({ slowRequests: { findings: [SLOW] } })]) {
    assert.deepEqual([tone, headline, findings], ["warn", "Requests are slow: they wait for a CPU", [SLOW]]);
  }
  assert.equal(ofSet({ ...SLOW, bottleneck: "new" }).headline, "Requests are slow");
  assert.equal(alone({}).headline, "A standalone node");
});

test("the bar has the steps that took time, and no figure of the machine", () => {
  assert.deepEqual(
    timeShares(SLOW).map(({ label, from, length }) => [label, from, length]),
    [
      ["queue", 0, 75],
      ["disk", 75, 25],
    ],
  );
  assert.deepEqual(timeShares({ problem: "diskFull", diskPercent: 99 }), []);
});
