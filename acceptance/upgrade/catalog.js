// SPDX-License-Identifier: Apache-2.0
// Changes of collections and indexes, which members of both versions have to take in the same way.

const catalog = db.getSiblingDB('catalog');
const name = 'at' + Date.now();
const items = catalog[name];
catalog.createCollection(name + 'ring', {capped: true, size: 4096});
catalog[name + 'ring'].insertMany([...Array(100).keys()].map((n) => ({n, text: 'x'.repeat(n)})));
items.insertMany([{_id: 1, a: [1, 2], b: 'x'}, {_id: 2, a: 3}, {_id: 3, b: {c: 1}}]);
items.createIndex({a: 1, b: -1}, {unique: true});
items.createIndex({b: 1}, {expireAfterSeconds: 100000});
items.createIndex({'b.c': 1});
try {
  items.createIndex({b: 1}, {name: 'twin', sparse: true});
} catch (refused) {
  // a primary of the old version has one index on a key only
  if (refused.code !== 85) {
    throw refused;
  }
}
items.dropIndex('b.c_1');
catalog.runCommand({collMod: name, index: {name: 'b_1', expireAfterSeconds: 200000}});
items.renameCollection(name + 'new');
catalog[name + 'gone'].insertOne({});
catalog[name + 'gone'].createIndexes([{a: 1}, {b: 1}], {background: true});
catalog[name + 'gone'].replaceOne({}, {});
catalog[name + 'gone'].dropIndexes();
catalog[name + 'gone'].drop();
