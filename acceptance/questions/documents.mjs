// SPDX-License-Identifier: Apache-2.0
// Reads the files, and makes collections, indexes and views of them.

import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import {BSON} from 'mongodb';

export const IGNORING_CASE = {locale: 'en', strength: 2};

const FILES = {
  accounts: 'accounts',
  books: 'books',
  countries: 'countries-big',
  customers: 'customers',
  grades: 'grades',
  restaurants: 'restaurant',
  students: 'students',
  theaters: 'theaters',
};

const INDEXES = [
  ['accounts', {account_id: 1}],
  ['accounts', {limit: 1}, {partialFilterExpression: {limit: {$lt: 10000}}}],
  ['books', {title: 'text', shortDescription: 'text'}, {weights: {title: 10}}],
  ['cities', {place: '2dsphere'}],
  ['cities', {country: 1, name: 1}],
  ['customers', {'tier_and_details.$**': 1}],
  ['customers', {email: 'hashed'}],
  ['restaurants', {name: 1}, {collation: IGNORING_CASE}],
  ['restaurants', {type_of_food: 1, name: 'text'}, {default_language: 'none'}],
  ['theaters', {'location.geo': '2dsphere'}],
  ['theaters', {'location.geo.coordinates': '2d'}],
];

function lines(file) {
  return readFileSync(file, 'utf8').split('\n').filter((line) => line.trim()).map((line) => BSON.EJSON.parse(line));
}

function cities(file) {
  return JSON.parse(gunzipSync(readFileSync(file))).map(({name, country, lat, lng}, _id) => (
    {_id, name, country, place: {type: 'Point', coordinates: [Number(lng), Number(lat)]}}));
}

/** Returns the documents by the name of their collection. */
export async function load(db, directory) {
  const data = {cities: cities(`${directory}/cities.json.gz`)};
  for (const [name, file] of Object.entries(FILES)) data[name] = lines(`${directory}/${file}.json`);
  await db.dropDatabase();
  for (const [name, documents] of Object.entries(data)) await db.collection(name).insertMany(documents);
  for (const [name, keys, options] of INDEXES) await db.collection(name).createIndex(keys, options);
  await db.createCollection('rated', {viewOn: 'restaurants', pipeline: [{$match: {rating: {$type: 'number'}}}]});
  await db.createCollection('foods', {
    viewOn: 'rated',
    pipeline: [{$group: {_id: '$type_of_food', rating: {$avg: '$rating'}, n: {$sum: 1}}}],
  });
  return data;
}
