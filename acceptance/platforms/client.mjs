// SPDX-License-Identifier: Apache-2.0
// Usage: node client.mjs DIRECTORY PORT ACTION [ARGUMENT]
//
// A client of the node in the guest, as the user admin with the password "secret". Its ledger is in the directory.

import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {connect} from './connect.mjs';
import {Ledger} from './ledger.mjs';

const [directory, port, action, argument] = process.argv.slice(2);
const MIB = 2 ** 20;
const auth = {username: 'admin', password: 'secret'};

const times = (count, work) => Promise.all(Array.from({length: count}, (_, index) => work(index)));

const ANONYMOUS = {
  async 'create-user'(client) {
    await client.db('admin').command({createUser: auth.username, pwd: auth.password, roles: ['root']});
  },

  async 'is-refused'(client) {
    await assert.rejects(client.db('test').collection('ledger').findOne(), {codeName: 'Unauthorized'});
  },
};

const LOGGED_IN = {
  async write(client) {
    const ledger = new Ledger(`${directory}/ledger.json`, client);
    await ledger.createIndex();
    await times(4, () => ledger.writeSmall({w: 'majority'}, () => ledger.acknowledged < 40));
    ledger.save();
  },

  async check(client) {
    await new Ledger(`${directory}/ledger.json`, client).check();
  },

  async version(client) {
    console.log((await client.db('admin').command({buildInfo: 1})).tapdbVersion);
  },

  /** Prints the compressors that the node offers, two of which are native libraries. */
  async compressors(client) {
    const {compression} = await client.db('admin').command({hello: 1, compression: ['snappy', 'zlib', 'zstd']});
    console.log(compression.sort().join(' '));
  },

  /** Prints the MiB that the node takes for its own. */
  async memory(client) {
    const {memory} = await client.db('admin').command({serverStatus: 1});
    console.log(memory.resident.limitBytes / MIB);
  },

  /** Writes so many MiB while it reads them at random, and then sorts them. Prints the most MiB that the node held. */
  async load(client) {
    const bytes = 16 * 1024;
    const batch = 64;
    const count = (argument * MIB) / bytes;
    const collection = client.db('test').collection('load');
    // alike, so that little has to pass the network
    const noise = randomBytes(bytes);
    let begun = 0;
    let written = 0;
    let most = 0;
    const write = async () => {
      while (begun < count) {
        await collection.insertMany(Array.from({length: batch}, () => ({_id: begun++, noise})));
        written += batch;
        await collection.find({_id: {$gte: Math.floor(Math.random() * written)}}).limit(batch / 4).toArray();
      }
    };
    const sort = async () => {
      const sorted = [{$set: {rank: {$rand: {}}}}, {$sort: {rank: 1}}];
      const [sum] = await collection.aggregate([...sorted, {$group: {_id: null, bytes: {$sum: {$binarySize: '$noise'}}}}]).toArray();
      assert.equal(sum.bytes, count * bytes);
    };
    const watch = setInterval(async () => {
      const {memory} = await client.db('admin').command({serverStatus: 1});
      most = Math.max(most, memory.resident.usedBytes);
    }, 2000);
    await times(4, write);
    await sort();
    clearInterval(watch);
    console.log(Math.ceil(most / MIB));
  },
};

const client = await connect(port, action in LOGGED_IN ? {auth} : {});
await (LOGGED_IN[action] ?? ANONYMOUS[action])(client);
process.exit(0);
