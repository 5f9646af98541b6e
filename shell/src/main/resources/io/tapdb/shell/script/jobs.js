// SPDX-License-Identifier: Apache-2.0
// The jobs of config.jobs.
(function (tap, global) {
  'use strict';

  const config = (name) => global.db.getSiblingDB('config').getCollection(name);
  const date = (text) => (/^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text) >= 0 ? new Date(text) : text);
  const day = (value) => (typeof value === 'string' ? date(value.replaceAll('.', '-')) : value);
  const cell = (value) => (value instanceof Date ? `${value.toISOString().slice(0, 19)}Z` : value);
  /** Prints as a table; scripts find the documents in `rows`. */
  const table = (columns, rows) => tap.table(columns, rows.map((row) => columns.map((name) => cell(row[name]))), { rows });
  const duplicateKey = 11000;
  const keptRuns = 30;

  Object.assign(global, {
    scheduleJob(name, description, run, at, from, until, frequency = 'D') {
      const every = frequency === 'D' ? 'day' : frequency;
      const given = typeof name === 'string' ? { _id: name, description, at, every, from, until, run } : name;
      const job = { ...given, from: day(given?.from), until: day(given?.until) };
      try {
        config('jobs').insertOne(Object.fromEntries(Object.entries(job).filter(([, value]) => value !== undefined)));
      } catch (refused) {
        throw refused.code === duplicateKey
          ? new Error(`The job '${job._id}' exists already; deleteScheduledJob removes it`) : refused;
      }
      return job._id;
    },

    deleteScheduledJob(name) {
      if (config('jobs').deleteOne({ _id: String(name) }).deletedCount === 0) {
        throw new Error(`There is no job '${name}'`);
      }
      return name;
    },

    runJob: (name) => global.db.adminCommand({ runJob: name }),

    getScheduledJobs: () =>
      table(['jobId', 'description', 'at', 'timezone', 'nextRun'],
        config('jobs').find().sort({ _id: 1 }).toArray().map((job) => ({ jobId: job._id, ...job }))),

    getRecentJobs(limit = keptRuns) {
      const running = config('jobs').find({ 'lastRun.begun': { $exists: true }, 'lastRun.ended': { $exists: false } }).toArray()
        .map((job) => ({ jobId: job._id, state: 'RUNNING', ...job.lastRun }));
      const ended = config('jobRuns').find().toArray()
        .flatMap(({ _id, runs }) => runs.map((run) => ({ jobId: _id, state: Number(run.ok) ? 'FINISHED' : 'FAILED', ...run })));
      return table(['jobId', 'state', 'begun', 'ended', 'documents', 'errmsg'],
        [...running, ...ended].sort((one, other) => other.begun - one.begun).slice(0, limit));
    },
  });
})
