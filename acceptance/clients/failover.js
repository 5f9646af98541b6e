// SPDX-License-Identifier: Apache-2.0
// mongosh writes and reads while the primary is killed: mongosh URI failover.js

const assert = require('node:assert/strict');
const WRITES = 200;

const first = Number(db.serverStatus().pid);
for (let n = 1; n <= WRITES; n++) {
  db.mongosh.updateOne({_id: 1}, {$inc: {n: 1}}, {upsert: true});
  assert.equal(db.mongosh.findOne({_id: 1}).n, n);
  if (n === WRITES / 2) {
    process.kill(first, 'SIGKILL');
  }
}
assert.notEqual(Number(db.serverStatus().pid), first);
assert.equal(db.getUser('app').roles.length, 2);
print(`${WRITES} writes, each done once: ALL WELL`);
