// SPDX-License-Identifier: Apache-2.0
// Inserts one trading day of one-minute prices into db.testTB: 5,000 securities by 242 minutes,
// 1,210,000 documents. Set `securities` before loading the file for fewer.
(function () {
  const count = globalThis.securities ?? 5000;
  const batchSize = 1000;

  const session = (opening) => Array.from({ length: 121 }, (_, minute) => new Date(Date.parse(opening) + minute * 60000));
  const minutes = [...session('2023-01-08T09:30:00Z'), ...session('2023-01-08T13:00:00Z')];

  const cents = (amount) => Math.round(amount * 100) / 100;
  const price = () => cents(10 + Math.random());

  const bar = (SecurityID, DateTime) => {
    const LastPx = price();
    const Volume = 100 + Math.floor(Math.random() * 100);
    return {
      SecurityID, DateTime,
      PreClosePx: price(), OpenPx: price(), HighPx: price(), LowPx: price(), LastPx,
      Volume, Amount: cents(LastPx * Volume),
    };
  };

  let batch = [];
  const flush = () => {
    if (batch.length > 0) {
      db.testTB.insertMany(batch);
      batch = [];
    }
  };
  for (let security = 0; security < count; security++) {
    for (const minute of minutes) {
      batch.push(bar(String(security).padStart(6, '0'), minute));
      if (batch.length === batchSize) {
        flush();
      }
    }
  }
  flush();
  print(`inserted ${count * minutes.length} prices`);
})();
