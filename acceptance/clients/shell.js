// SPDX-License-Identifier: Apache-2.0
// What people do with mongosh every day, each with what has to come of it.

const failures = [];

function check(what, holds) {
  let told;
  try {
    told = holds();
  } catch (error) {
    told = error;
  }
  if (told !== true) {
    failures.push(what);
    print('FAILED ' + what + ': ' + (told && told.message ? told.message : EJSON.stringify(told)));
  }
}

const shop = db.getSiblingDB('shop');
shop.dropDatabase();

check('insertOne', () => shop.books.insertOne({_id: 1, title: 'A', n: 1}).acknowledged);
check('insertMany', () => {
  const more = [2, 3, 4].map((id) => ({_id: id, title: 'B', n: id}));
  return Object.keys(shop.books.insertMany(more).insertedIds).length === 3;
});
check('findOne', () => shop.books.findOne({_id: 2}).title === 'B');
check('find', () => shop.books.find({n: {$gt: 1}}).sort({n: -1}).limit(2).toArray()[0]._id === 4);
check('cursors', () => shop.books.find().batchSize(1).toArray().length === 4);
check('updateOne', () => shop.books.updateOne({_id: 1}, {$set: {n: 9}}).modifiedCount === 1);
check('updateMany', () => shop.books.updateMany({}, {$inc: {n: 1}}).modifiedCount === 4);
check('updates by pipelines', () => shop.books.updateOne({_id: 1}, [{$set: {m: '$n'}}]).modifiedCount === 1);
check('replaceOne', () => shop.books.replaceOne({_id: 9}, {n: 0}, {upsert: true}).upsertedCount === 1);
check('findOneAndUpdate', () => shop.books.findOneAndUpdate({_id: 2}, {$set: {n: 5}}).n === 3);
check('deleteOne', () => shop.books.deleteOne({_id: 9}).deletedCount === 1);
check('bulkWrite', () => shop.books.bulkWrite([{insertOne: {document: {_id: 7}}}, {deleteOne: {filter: {_id: 7}}}]).deletedCount === 1);
check('countDocuments', () => shop.books.countDocuments() === 4);
check('estimatedDocumentCount', () => shop.books.estimatedDocumentCount() === 4);
check('distinct', () => shop.books.distinct('title').length === 2);
check('aggregate', () => {
  const groups = shop.books.aggregate([{$group: {_id: '$title', n: {$sum: 1}}}, {$sort: {_id: 1}}]).toArray();
  return groups.length === 2 && groups[1].n === 3;
});
check('createIndex', () => shop.books.createIndex({title: 1, n: -1}) === 'title_1_n_-1');
check('getIndexes', () => shop.books.getIndexes().length === 2);
check('explain', () => JSON.stringify(shop.books.find({title: 'B'}).explain()).includes('IXSCAN'));
check('explain of execution', () => shop.books.find({title: 'B'}).explain('executionStats').executionStats.nReturned === 3);
check('dropIndex', () => shop.books.dropIndex('title_1_n_-1').ok === 1);
check('createCollection', () => shop.createCollection('capped', {capped: true, size: 4096}).ok === 1);
check('getCollectionNames', () => shop.getCollectionNames().sort().join() === 'books,capped');
check('getCollectionInfos', () => shop.getCollectionInfos({name: 'capped'})[0].options.capped === true);
check('collection stats', () => shop.books.stats().count === 4);
check('db.stats', () => Number(shop.stats().collections) === 2);
check('renameCollection', () => shop.capped.renameCollection('ring').ok === 1);
check('drop', () => shop.ring.drop());
check('validate', () => shop.books.validate().valid);
check('show dbs', () => db.adminCommand({listDatabases: 1}).databases.some((each) => each.name === 'shop'));

check('hello', () => db.hello().isWritablePrimary);
check('rs.status', () => rs.status().members.length === 3 && rs.status().ok === 1);
check('rs.conf', () => rs.conf().members.length === 3);
check('rs.hello', () => rs.hello().setName === 'rs0');
check('rs.printReplicationInfo', () => rs.printReplicationInfo() !== null);
check('rs.printSecondaryReplicationInfo', () => rs.printSecondaryReplicationInfo() !== null);
check('db.serverStatus', () => db.serverStatus().process !== undefined && db.serverStatus().ok === 1);
check('db.version', () => db.version().startsWith('8.0'));
check('db.serverBuildInfo', () => db.serverBuildInfo().ok === 1);
check('db.hostInfo', () => db.hostInfo().ok === 1);
check('db.currentOp', () => db.currentOp().ok === 1);
check('db.adminCommand', () => db.adminCommand({getParameter: 1, ttlMonitorEnabled: 1}).ttlMonitorEnabled === true);
check('db.getMongo', () => db.getMongo().getDBNames().includes('shop'));
check('read preference', () => {
  db.getMongo().setReadPref('secondaryPreferred');
  const count = shop.books.find().toArray().length;
  db.getMongo().setReadPref('primary');
  return count >= 0;
});
check('an unknown command', () => {
  try {
    db.runCommand({noSuchCommand: 1});
    return false;
  } catch (error) {
    return error.codeName === 'CommandNotFound';
  }
});
check('a duplicate key', () => {
  try {
    shop.books.insertOne({_id: 1});
    return false;
  } catch (error) {
    return error.code === 11000;
  }
});
check('a session', () => {
  const session = db.getMongo().startSession();
  const found = session.getDatabase('shop').books.findOne({_id: 1});
  session.endSession();
  return found._id === 1;
});
check('a transaction', () => {
  const session = db.getMongo().startSession();
  const books = session.getDatabase('shop').books;
  session.withTransaction(() => {
    books.updateOne({_id: 1}, {$set: {lent: true}});
    books.insertOne({_id: 5, title: 'C'});
  });
  session.startTransaction();
  books.deleteMany({});
  const inside = books.countDocuments();
  session.abortTransaction();
  session.endSession();
  return inside === 0 && shop.books.countDocuments() === 5;
});
check('open transactions', () => {
  const session = db.getMongo().startSession();
  session.startTransaction();
  session.getDatabase('shop').books.insertOne({_id: 6});
  const admin = db.getSiblingDB('admin');
  const open = admin.aggregate([{$currentOp: {}}, {$match: {type: 'idleSession'}}]).toArray();
  admin.runCommand({killSessions: open.map((each) => each.lsid)});
  return open.length === 1 && Number(db.serverStatus().transactions.currentOpen) === 0;
});

print(failures.length === 0 ? 'ALL WELL' : failures.length + ' FAILED');
quit(failures.length === 0 ? 0 : 1);
