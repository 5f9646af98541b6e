// SPDX-License-Identifier: Apache-2.0
// For the replica: waits until all prices have arrived, and shows how they came.
db = db.getSiblingDB('testDB');
const expected = (globalThis.securities ?? 5000) * 242;

for (let look = 1; db.testTB.estimatedDocumentCount() < expected; look++) {
  const { state, error } = db.adminCommand({ clusterReplicationStatus: 'replica', tasks: 0 });
  if (state !== 'ENABLED') {
    throw new Error(`the replication is ${state}: ${error ?? 'run startClusterReplication()'}`);
  }
  if (look % 25 === 0) {
    print(`${db.testTB.estimatedDocumentCount()} of ${expected} prices so far${error ? `; ${error}` : ''}`);
  }
  sleep(200);
}
print(`${db.testTB.countDocuments()} prices have arrived`);
print(getSlaveReplicationStatus(5));
printjson(getClusterReplicationMetrics(-1));
