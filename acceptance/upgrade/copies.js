// SPDX-License-Identifier: Apache-2.0
// Links, a job and a named reader of what the clients "old" and "new" write during an upgrade.

const copies = db.getSiblingDB('copies');
const origin = db.getSiblingDB('old').items;

function demand(what, holds) {
  for (let tries = 600; !holds(); tries--) {
    if (tries === 0) {
      throw new Error(`waited in vain for ${what}`);
    }
    sleep(100);
  }
}

/** Defines a mirror on all members, after which the data must have that feature level. */
function mirror(name, level) {
  copies.createCollection(name, {mirror: 'old.items', writeConcern: {w: 3, wtimeout: 60000}});
  demand(`feature level ${level}`, () => Number(rs.status().featureLevel) === level);
}

function define(level) {
  origin.getDB().createCollection('items');
  mirror('released', level);
  copies.createCollection('gathered', {sources: [{from: 'old.items', ids: 'tag'}, {from: 'new.items', ids: 'tag'}]});
  scheduleJob({_id: 'copy', at: '03:00', from: '2096-01-01', run: {cloneCollection: 'copies.cloned', from: 'old.items', drop: true}});
  const reader = origin.watch([], {name: 'reader'});
  reader.tryNext();
  reader.close();
}

function check() {
  const hashes = (database) => database.runCommand({dbHash: 1}).collections;
  const wanted = hashes(origin.getDB()).items;
  runJob('copy');
  for (const name of ['released', 'mixed', 'upgraded', 'cloned']) {
    demand(`copies.${name} to equal its origin`, () => hashes(copies)[name] === wanted);
  }
  const written = origin.countDocuments({}) + db.getSiblingDB('new').items.countDocuments({});
  demand('the documents of both sources', () => copies.gathered.countDocuments({}) === written);
  const first = origin.watch([], {name: 'reader'}).next();
  demand('the first insert at the reader', () => first.operationType === 'insert' && first.documentKey._id === 1);
}
