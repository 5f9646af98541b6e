// SPDX-License-Identifier: Apache-2.0
// Prints what the node answers about the database of the URI, which write.js has filled. Every processor has to print
// the same; the answers that follow from the documents are checked here.

function answer(question, found, expected) {
  const text = JSON.stringify(found);
  if (found.length === 0 || (expected && text !== JSON.stringify(expected))) throw new Error(`${question}: ${text}`);
  print(db.getName(), question, text);
}
const ids = (cursor) => cursor.toArray().map((item) => item._id);
const search = (stage) => ids(db.items.aggregate([stage, {$limit: 5}]));

answer('documents', [db.items.countDocuments(), db.items.validate({full: true}).valid], [299, true]);
answer('hashes', Object.entries(db.runCommand({dbHash: 1}).collections).sort());
answer('indexes', db.items.getIndexes());
answer('decimals', ids(db.items.find({price: {$lt: -97}}).hint({price: 1})), [0, 1, 2, 3]);
answer('doubles', ids(db.items.find({weight: {$gt: -0.2, $lt: 0.2}}).hint({weight: -1, made: 1})), [151, 150, 149]);
answer('hashed', ids(db.items.find({name: 'Öl 3'}).hint({name: 'hashed'})), [3]);
answer('collation', ids(db.items.find().sort({name: -1}).collation({locale: 'sv'}).limit(1)), [94]);
answer('near', ids(db.items.find({at: {$near: {$geometry: {type: 'Point', coordinates: [3, 3]}}}}).limit(1)), [9]);
answer('$text', ids(db.items.find({$text: {$search: 'grinder'}})), [7]);
answer('$search', search({$search: {text: {query: 'grinder', path: 'about'}}}), [7]);
answer('ranks', search({$search: {text: {query: 'brew coffee 42', path: ['name', 'about']}, sort: {score: {$meta: 'searchScore'}, _id: 1}}}));
const vector = {path: 'embedding', queryVector: db.items.findOne({_id: 42}).embedding};
answer('exact vectors', search({$vectorSearch: {...vector, index: 'none', exact: true, limit: 3}}));
for (const index of ['none', 'scalar', 'binary']) {
  answer(`vectors ${index}`, search({$vectorSearch: {...vector, index, numCandidates: 50, limit: 1}}), [42]);
}
