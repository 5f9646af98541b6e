// SPDX-License-Identifier: Apache-2.0
// Run on cluster B: schedules the online copy of each day for 22:30, and runs it once now.
const from = globalThis.origin ?? 'tapdb://127.0.0.1:27017';
const today = { cloneCollection: 'db1.mt', from, upsert: true, query: { Timestamp: { $gte: '$$TODAY', $lt: '$$NOW' } } };

scheduleJob('syncDB', "today's trades", today, '22:30', '2019.01.01', '2030.12.31', 'D');
runJob('syncDB');
print(getRecentJobs());
print(getScheduledJobs());
