// SPDX-License-Identifier: Apache-2.0
// Fills db1.mt with 100 documents of this moment, and of the same time on each of the nine days before.
const mt = db.getSiblingDB('db1').mt;
const now = Date.now();
for (let daysAgo = 9; daysAgo >= 0; daysAgo--) {
  const Timestamp = new Date(now - daysAgo * 86400000);
  const TradingDay = ISODate(Timestamp.toISOString().slice(0, 10));
  mt.insertMany(Array.from({ length: 100 }, (_, i) => ({ TradingDay, Timestamp, col1: i, col2: 2 * i, col3: 3 * i, col4: 'a', col5: 'b' })));
}
mt.createIndex({ Timestamp: 1 });
print(`db1.mt has ${mt.countDocuments()} documents`);
