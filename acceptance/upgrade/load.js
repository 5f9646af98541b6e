// SPDX-License-Identifier: Apache-2.0
// A client of the set while it is upgraded, in a database of its own. It writes and reads until there is
// a document in end.now, and looks then whether everything that was acknowledged is there once. The first
// error ends it: drivers have to cover whatever an upgrade does to them.

const items = db.items;
const stop = db.getSiblingDB('end').now;
let written = 0;

function demand(what, found, wanted) {
  if (found !== wanted) {
    throw new Error(`${what}: ${found} instead of ${wanted}, after ${written} documents`);
  }
}

items.createIndex({tag: 1, _id: -1});
while (stop.countDocuments({}) === 0) {
  const _id = written + 1;
  items.insertOne({_id, times: 0, tag: _id % 7, list: []});
  written = _id;
  items.updateOne({_id}, {$inc: {times: 1}, $push: {list: {$each: [_id, 'x'], $slice: 2}}});
  demand('times', items.findOne({_id}).times, 1);
  demand('the one before', items.findOneAndUpdate({_id: _id - 1}, [{$set: {next: _id}}]) === null, _id === 1);
  items.find({tag: _id % 7}).sort({_id: -1}).limit(3).readPref('secondaryPreferred').toArray();
  // leaves the CPU to members that start; far shorter than a restart or an election, so it meets each of them
  sleep(100);
}

demand('documents', items.countDocuments({}), written);
demand('documents changed once', items.countDocuments({times: 1, 'list.1': 'x'}), written);
demand('documents with the next one', items.countDocuments({$expr: {$eq: ['$next', {$add: ['$_id', 1]}]}}), Math.max(0, written - 1));
print(`${written} documents written, each there once`);
