// SPDX-License-Identifier: Apache-2.0
// Has the primary compare the members, whose documents and keys different versions have written.

db.adminCommand({setParameter: 1, comparisonTimePercent: 100});
db.adminCommand({replSetCompare: 1});
let health = db.adminCommand({replSetHealth: 1});
while (health.comparison.running) {
  sleep(100);
  health = db.adminCommand({replSetHealth: 1});
}
if (health.comparison.differences > 0 || !(health.comparison.last.entries > 0)) {
  throw new Error(JSON.stringify(health));
}
