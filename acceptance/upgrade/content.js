// SPDX-License-Identifier: Apache-2.0
// What the member has that is asked: databases, documents by their hash, indexes.

for (const {name, empty} of db.adminCommand({listDatabases: 1}).databases) {
  // earlier versions do not list admin and config while they are empty
  if (name !== 'local' && !(empty && ['admin', 'config'].includes(name))) {
    const each = db.getSiblingDB(name);
    // the positions of links and readers in config move on between two members' answers
    print(name, name === 'config' ? '' : each.runCommand({dbHash: 1}).md5);
    const stored = each.getCollectionInfos().filter((one) => !one.info?.readOnly);
    for (const collection of stored.map((one) => one.name).sort()) {
      print(collection, JSON.stringify(each[collection].getIndexes()), each[collection].validate().valid);
    }
  }
}
