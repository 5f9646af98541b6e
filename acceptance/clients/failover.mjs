// SPDX-License-Identifier: Apache-2.0
// The Node driver writes and reads while the primary is killed: node failover.mjs URI

import assert from 'node:assert/strict';
import {MongoClient, MongoNetworkError} from 'mongodb';

const WRITERS = 4;
const EACH = 200;
const UNAUTHORIZED = 13;

const client = new MongoClient(process.argv[2]);
const counters = client.db().collection('node');
const primary = async () => Number((await client.db('admin').command({serverStatus: 1})).pid);

// The driver retries only once, which may not be enough when several connections are reset at once. Any other
// error, such as a refused login, ends the test.
async function surely(attempt) {
  while (true) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof MongoNetworkError)) {
        throw error;
      }
    }
  }
}

async function countUp(_id, victim) {
  for (let n = 1; n <= EACH; n++) {
    await surely(() => counters.updateOne({_id}, {$max: {n}}, {upsert: true}));
    assert.equal((await surely(() => counters.findOne({_id}))).n, n);
    if (_id === 0 && n === EACH / 2) {
      process.kill(victim, 'SIGKILL');
    }
  }
}

try {
  const first = await primary();
  await Promise.all(Array.from({length: WRITERS}, (_, writer) => countUp(writer, first)));
  assert.notEqual(await primary(), first);
  await assert.rejects(client.db('other').collection('things').insertOne({}), {code: UNAUTHORIZED});
  console.log(`${WRITERS * EACH} writes: ALL WELL`);
} finally {
  await client.close();
}
