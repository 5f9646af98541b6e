// SPDX-License-Identifier: Apache-2.0
// The Node driver writes and reads while the primary is killed: node failover.mjs URI

import assert from 'node:assert/strict';
import {MongoClient} from 'mongodb';

const WRITERS = 4;
const EACH = 200;
const UNAUTHORIZED = 13;

const client = new MongoClient(process.argv[2]);
const counters = client.db().collection('node');
const primary = async () => Number((await client.db('admin').command({serverStatus: 1})).pid);

async function countUp(_id, victim) {
  for (let n = 1; n <= EACH; n++) {
    await counters.updateOne({_id}, {$inc: {n: 1}}, {upsert: true});
    assert.equal((await counters.findOne({_id})).n, n);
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
  console.log(`${WRITERS * EACH} writes, each done once: ALL WELL`);
} finally {
  await client.close();
}
