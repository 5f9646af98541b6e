// SPDX-License-Identifier: Apache-2.0
// What the page says of backups, of the oplog archiver and of takeovers between clusters.
import assert from "node:assert/strict";
import { test } from "node:test";
import { archiver, moments } from "./page/model/backups.js";
import { archive } from "./page/model/commands.js";
import { dateTime } from "./page/model/format.js";
import { links } from "./page/model/links.js";
import { verdict } from "./page/model/verdict.js";

const said = (backups, warnings = []) =>
  verdict({
    data: { login: {}, health: { problems: [], warnings }, backups: { backups: { newestAgeSeconds: 1, ...backups } } },
    refusals: {},
  });

test("the archiver is described by its last report, and by nothing else", () => {
  const state = (oplogAgeSeconds) => archiver({ backups: { oplogAgeSeconds }, heardAt: 9_000_000 });
  assert.deepEqual(
    [undefined, 4, 1000].map((age) => state(age).tone),
    ["quiet", "good", "warn"],
  );
  assert.match(state(undefined).detail, /only to the moments of its backups/);
  assert.ok(state(1000).detail.includes(dateTime(8_000_000)));
});

test("an archiver that is behind reaches the banner for a week", () => {
  assert.deepEqual(
    [4, 1000, 700_000].map((oplogAgeSeconds) => said({ oplogAgeSeconds }).tone),
    ["good", "warn", "good"],
  );
  assert.match(said({ oplogAgeSeconds: 1000 }).findings[0].command, /^tapdb backup .* --follow$/);
  assert.match(archive({ node: { deployment: { runBy: "kubernetes" } } }), /backup\.follow\.enabled=true$/);
});

test("a lost backup is not called a missing one", () => {
  assert.equal(said({ lossAgeSeconds: 60 }).headline, "The set is healthy, but a part of its backups is lost");
});

test("the moments of a place keep their gaps", () => {
  const spans = [
    { from: 0, to: 0 },
    { from: 60_000, to: 120_000 },
  ];
  assert.deepEqual(moments({ spans }), [`${dateTime(60_000)} to ${dateTime(120_000)}`, `${dateTime(0)} only`]);
});

test("what a takeover has left to do is the headline and the first finding", () => {
  for (const problem of ["takeoverUnfinished", "originSuperseded", "writesLost", "replicaWritesLost"]) {
    const { tone, headline, findings } = said({ newestAgeSeconds: undefined }, [
      { problem: "accessControlOff" },
      { problem },
    ]);
    assert.equal(tone, "warn");
    assert.doesNotMatch(headline, /healthy/);
    assert.deepEqual(
      findings.map((each) => each.problem),
      [problem, "backupMissing", "accessControlOff"],
    );
  }
});

test("nobody is advised to start the direction that a takeover has ended", () => {
  const shown = (obsolete, state, originState) =>
    links({
      now: 0,
      data: {
        links: {
          collections: [],
          readers: [],
          links: [{ kind: "Cluster", origin: "a:1", target: "(databases)", state, obsolete }],
        },
        cluster: {
          databases: [],
          originState,
          replicas: [{ label: "b", state, obsolete, tasks: [], lastPullTime: 0 }],
        },
      },
    }).map((link) => [link.state, link.advice.length]);
  for (const state of ["DISABLED", "STOPPED"]) {
    assert.deepEqual(shown(undefined, state), Array(2).fill([state, 1]));
    assert.deepEqual(shown(true, state), Array(2).fill(["taken over", 0]));
  }
  assert.deepEqual(shown(true, "ENABLED", "DISABLED"), Array(2).fill(["taken over", 0]));
});
