// SPDX-License-Identifier: Apache-2.0
// Inserts one trading day of one-minute prices into db.testTB: 5,000 securities by 242 minutes,
// 1,210,000 documents. Set `securities` before loading the file for fewer.
(function () {
  const count = globalThis.securities ?? 5000;
  const ids = Array.from({ length: count }, (_, security) => ({ SecurityID: String(security).padStart(6, '0') }));

  const session = (opening) => Array.from({ length: 121 }, (_, minute) => new Date(Date.parse(opening) + minute * 60000));
  const minutes = [...session('2023-01-08T09:30:00Z'), ...session('2023-01-08T13:00:00Z')];

  const price = { $round: [{ $add: [10, { $rand: {} }] }, 2] };
  const volume = { $toInt: { $add: [100, { $multiply: [100, { $rand: {} }] }] } };

  // The server makes the documents, which is much faster than a loop in the shell.
  db.aggregate([
    { $documents: ids },
    { $set: { DateTime: minutes } },
    { $unwind: '$DateTime' },
    { $set: { PreClosePx: price, OpenPx: price, HighPx: price, LowPx: price, LastPx: price, Volume: volume } },
    { $set: { Amount: { $round: [{ $multiply: ['$LastPx', '$Volume'] }, 2] } } },
    { $merge: { into: 'testTB' } },
  ]).toArray();
  print(`inserted ${count * minutes.length} prices`);
})();
