// SPDX-License-Identifier: Apache-2.0
// Fills the database of the URI with documents and every kind of index, and has the node put them into its files.

const words = ['brewing', 'coffee', 'teapots', 'Öl', 'zebra', 'hiking', 'Ångström'];
const item = (n) => ({
  _id: n,
  name: `${words[n % 7]} ${n}`,
  about: `${words[n % 5]} ${words[n % 3]} ${'and more '.repeat(40)}`,
  price: NumberDecimal(`${n - 100}.25`),
  weight: (n - 150) / 7,
  at: [(n % 60) / 3, (n % 47) / 3],
  made: new Date(n * 86400000),
  // long enough for the processor's vector instructions
  embedding: Array.from({length: 64}, (_, place) => Math.sin((n + 1) * (place + 1)))
});

db.items.insertMany(Array.from({length: 300}, (_, n) => item(n)));
db.items.createIndexes([{price: 1}, {weight: -1, made: 1}, {name: 'hashed'}, {at: '2dsphere'}, {about: 'text'}]);
db.items.createIndex({name: 1}, {unique: true, collation: {locale: 'sv'}});
db.items.createSearchIndex({analyzer: 'lucene.english', mappings: {dynamic: true}});
for (const quantization of ['none', 'scalar', 'binary']) {
  const field = {type: 'vector', path: 'embedding', numDimensions: 64, similarity: 'cosine', quantization};
  db.items.createSearchIndex(quantization, 'vectorSearch', {fields: [field]});
}
while (!db.items.getSearchIndexes().every((index) => index.queryable)) sleep(100);

const session = db.getMongo().startSession();
session.withTransaction(() => {
  const items = session.getDatabase(db.getName()).items;
  items.updateOne({_id: 7}, {$set: {about: 'grinders'}});
  items.deleteOne({_id: 8});
});
db.runCommand({compact: 'items', force: true});
db.adminCommand({fsync: 1});
// these are only in the oplog, for the recovery after a crash
db.late.insertMany([{}, {}, {}], {writeConcern: {w: 'majority'}});
