// SPDX-License-Identifier: Apache-2.0
// What the questions share: short forms of requests, and the arithmetic of their expected answers.

export const aggregate = (name, ...pipeline) => (db) => db.collection(name).aggregate(pipeline).toArray();

/** The values of one field of the documents that a query finds. */
export const column = (name, field, filter, options = {sort: {[field]: 1}}) => (db) =>
  db.collection(name).find(filter, options).map((document) => document[field]).toArray();

export const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
export const mean = (numbers) => sum(numbers) / numbers.length;
export const unique = (values) => [...new Set(values)];

/** Strings in the order of their UTF-8 bytes, anything else by its value. */
export function compare(a, b) {
  return typeof a === 'string' ? Buffer.compare(Buffer.from(a), Buffer.from(b)) : a - b;
}

export const ascending = (values) => [...values].sort(compare);

/** Sorts by fields; a minus in front of a name means descending. */
export function sorted(rows, ...fields) {
  const order = (field, a, b) => field[0] === '-' ? order(field.slice(1), b, a) : compare(a[field], b[field]);
  return [...rows].sort((a, b) => fields.map((field) => order(field, a, b)).find((result) => result !== 0) ?? 0);
}

/** Pairs of a key and its rows, in the order of the keys. */
export function grouped(rows, key) {
  const groups = new Map();
  for (const row of rows) {
    if (!groups.has(key(row))) groups.set(key(row), []);
    groups.get(key(row)).push(row);
  }
  return [...groups].sort(([a], [b]) => compare(a, b));
}

/** How often each value occurs, the most frequent first. */
export const counted = (values) =>
  sorted(grouped(values, (value) => value).map(([_id, all]) => ({_id, count: all.length})), '-count', '_id');

/** The stages that do the same. */
export const byCount = (key) => [{$sortByCount: key}, {$sort: {count: -1, _id: 1}}];

export const rated = (restaurants) => restaurants.filter(({rating}) => typeof rating === 'number');
