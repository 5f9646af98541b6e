// SPDX-License-Identifier: Apache-2.0
// For the origin: turns on the replication of testDB and fills it. Run it from the project's directory.
db = db.getSiblingDB('testDB');
db.dropDatabase();
setDatabaseForClusterReplication(db, true);
print(`clusterReplicationEnabled: ${db.stats().clusterReplicationEnabled}`);
print(getDatabaseClusterReplicationStatus());

db.createCollection('testTB');
print('loading the prices; the replica shows them as they arrive');
load('examples/cluster-replication/kline.js');

print(getMasterReplicationStatus(5));
print(getRecentSlaveReplicationInfo());
