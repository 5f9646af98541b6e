// SPDX-License-Identifier: Apache-2.0
// Usage: node cut.mjs DIRECTORY PORT SOCKET MOMENT [CHANCE]
//
// The guest's data disk and its clients, from one start to the next power cut. Checks what earlier runs have written,
// writes until the moment has come, and cuts the power. CHANCE is that of a write in the disk's cache to survive.
// With the moment "never", it only checks. It ends with 3 if it has cut early, because writes did not get flushed.

import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {randomInt} from 'node:crypto';
import {existsSync} from 'node:fs';
import {setTimeout} from 'node:timers/promises';
import {promisify} from 'node:util';
import {connect} from './connect.mjs';
import {Disk} from './disk.mjs';
import {Ledger, MARK} from './ledger.mjs';

const [directory, port, socket, name, chance = [0, 0.5, 0.5, 0.9][randomInt(4)]] = process.argv.slice(2);

const PAGE = 4096;
const SEGMENT_MAGIC = Buffer.from('TAPDBLOG');
const TABLE_MAGIC = Buffer.from('f7cff485b741e288', 'hex');

const hasDocument = (data) => data.includes(MARK);

/** Whether a write has the end of one of RocksDB's tables. */
const endsTable = (data) => data.includes(TABLE_MAGIC);

/** Whether a write has the first block of a segment, and no mark in it yet: only marks write that block again. */
function beginsSegment(data) {
  const at = data.indexOf(SEGMENT_MAGIC);
  return at >= 0 && at % PAGE === 0 && data.subarray(at + 512, at + 528).every((byte) => byte === 0);
}

/** Whether a write has the name of a segment that is being prepared, as the file system's journal does. */
const namesNewSegment = (data) => /\d{16}\.log\.new/.test(data.toString('latin1'));

/**
 * The power is cut in a flush of the disk's cache, while a thread of the node waits as `sync` says. That is in a flush
 * whose cache has a write that passes `during`, or soon after one that passes `after`.
 */
const MOMENTS = {
  'write': {during: hasDocument, sync: /^oplog-committer syncs .*\.log$/m},
  'flush': {during: endsTable, sync: /^flusher syncs .*flush-\d+\.sst$/m},
  'flush-end': {after: endsTable, sync: /^flusher syncs .*MANIFEST-\d+$/m},
  'segment': {during: beginsSegment, sync: /^oplog-committer syncs .*\.log$/m, large: true},
  'next-segment': {after: namesNewSegment, sync: / syncs .*\d\.log\.new$/m, large: true},
};

const guest = async (command) => (await promisify(execFile)('ssh', ['-F', `${directory}/ssh.conf`, 'guest', command])).stdout;

async function awaitPrimary(admin, isNew) {
  if (isNew) {
    await admin.command({replSetInitiate: {_id: 'rs0', members: [{_id: 0, host: '127.0.0.1:27017'}]}});
  }
  while (!(await admin.command({hello: 1})).isWritablePrimary) {
    await setTimeout(200);
  }
}

/** Ends the process with the power, so that no later reply counts and no later write reaches the disk. */
function cut(evidence, status) {
  const {cached, lost} = disk.cut(Number(chance));
  ledger.save();
  console.log(`ok: cut at '${name}' after ${ledger.acknowledged} writes: ${evidence}; ${lost} of ${cached} cached sectors are lost`);
  process.exit(status);
}

function cutAt(moment) {
  const begin = 20 + randomInt(40);
  let looks = 0;
  let lastFlush = 0;
  disk.beforeFlush = async () => {
    if (ledger.acknowledged < begin) {
      return;
    }
    if (disk.cache.some(({data}) => hasDocument(data))) {
      lastFlush = ledger.acknowledged;
    }
    if (disk.cache.some(({data}) => (moment.during ?? moment.after)(data))) {
      looks = moment.during ? 1 : 50;
    }
    if (looks-- > 0) {
      const waiting = await guest('/mnt/waiting');
      if (moment.sync.test(waiting)) {
        cut(waiting.trim().split('\n').join(', '), 0);
      }
    }
  };
  // a node that does not sync would never reach its moment
  return () => ledger.acknowledged < Math.max(begin, lastFlush) + 30 || cut('none of the last 30 was flushed', 3);
}

const disk = new Disk(`${directory}/data.img`);
await disk.attach(socket);
const client = await connect(port);
const admin = client.db('admin');
const isNew = !existsSync(`${directory}/ledger.json`);
const ledger = new Ledger(`${directory}/ledger.json`, client);
await awaitPrimary(admin, isNew);
if (isNew) {
  await ledger.createIndex();
} else {
  console.log(`ok: the node has started again, with every acknowledged write: ${await ledger.check()} documents`);
}
if (name === 'never') {
  process.exit(0);
}

const moment = MOMENTS[name];
assert(moment, `there is no moment ${name}`);
const goesOn = cutAt(moment);
await Promise.all([
  ledger.writeSmall({w: 'majority'}, goesOn),
  ledger.writeSmall({w: 1}, goesOn),
  moment.large ? ledger.writeLarge({w: 'majority'}, goesOn) : ledger.writeSmall({w: 'majority'}, goesOn),
]);
