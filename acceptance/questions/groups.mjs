// SPDX-License-Identifier: Apache-2.0
// Questions about groups, facets and nested documents.

import {aggregate, ascending, byCount, column, counted, grouped, mean, rated, sorted, unique} from './plain.mjs';

const TIER = '0df078f33aa74a2e9696e0520c1a828a';

export default [
  {
    text: 'What does the sidebar of a book shop show: categories, lengths and the total?',
    ask: aggregate('books', {$match: {status: 'PUBLISH'}}, {$facet: {
      categories: [{$unwind: '$categories'}, ...byCount('$categories'), {$limit: 5}],
      lengths: [{$bucket: {groupBy: '$pageCount', boundaries: [0, 200, 400, 600], default: 600}}],
      total: [{$count: 'n'}],
    }}),
    expect: ({books}) => {
      const published = books.filter(({status}) => status === 'PUBLISH');
      return [{
        categories: counted(published.flatMap((book) => book.categories)).slice(0, 5),
        lengths: sorted(counted(published.map((book) => Math.min(600, book.pageCount - book.pageCount % 200))), '_id'),
        total: [{n: published.length}],
      }];
    },
  },
  {
    text: 'Which kinds of food with at least twenty restaurants are rated best?',
    ask: (db) => db.collection('foods').find({n: {$gte: 20}}).sort({rating: -1}).limit(5).toArray(),
    expect: ({restaurants}) => sorted(grouped(rated(restaurants), (r) => r.type_of_food)
      .map(([_id, all]) => ({_id, rating: mean(all.map(({rating}) => rating)), n: all.length}))
      .filter(({n}) => n >= 20), '-rating').slice(0, 5),
  },
  {
    text: 'Which twenty countries have the most cities?',
    ask: aggregate('cities', ...byCount('$country'), {$limit: 20}),
    expect: ({cities}) => counted(cities.map(({country}) => country)).slice(0, 20),
  },
  {
    text: 'Which countries have cities at all?',
    ask: (db) => db.collection('cities').distinct('country'),
    expect: ({cities}) => ascending(unique(cities.map(({country}) => country))),
  },
  {
    text: 'Which city is the first of each country in byte order?',
    ask: aggregate('cities', {$sort: {country: 1, name: 1}}, {$group: {_id: '$country', name: {$first: '$name'}}}, {$sort: {_id: 1}}),
    expect: ({cities}) => grouped(cities, ({country}) => country)
      .map(([_id, all]) => ({_id, name: ascending(all.map(({name}) => name))[0]})),
  },
  {
    text: 'What are mean, deviation, median and 90th percentile of each kind of test?',
    ask: aggregate('grades', {$unwind: '$scores'}, {$replaceWith: '$scores'}, {$group: {
      _id: '$type', mean: {$avg: '$score'}, deviation: {$stdDevPop: '$score'},
      percentiles: {$percentile: {input: '$score', p: [0.5, 0.9], method: 'approximate'}},
    }}, {$sort: {_id: 1}}),
    expect: ({grades}) => grouped(grades.flatMap(({scores}) => scores), ({type}) => type).map(([_id, all]) => {
      const scores = ascending(all.map(({score}) => score));
      const middle = mean(scores);
      return {
        _id, mean: middle, deviation: Math.sqrt(mean(scores.map((score) => (score - middle) ** 2))),
        percentiles: [0.5, 0.9].map((p) => scores[Math.ceil(p * scores.length) - 1]),
      };
    }),
  },
  {
    text: 'How many active memberships are there of each tier?',
    ask: aggregate('customers', {$project: {tiers: {$objectToArray: '$tier_and_details'}}}, {$unwind: '$tiers'},
      {$match: {'tiers.v.active': true}}, ...byCount('$tiers.v.tier')),
    expect: ({customers}) => counted(
      customers.flatMap((c) => Object.values(c.tier_and_details)).filter(({active}) => active).map(({tier}) => tier)),
  },
  {
    text: 'Who gets sports tickets through this membership?',
    ask: column('customers', 'email', {[`tier_and_details.${TIER}.benefits`]: 'sports tickets'}),
    expect: ({customers}) => customers.filter((c) => c.tier_and_details[TIER]?.benefits.includes('sports tickets'))
      .map(({email}) => email),
  },
  {
    text: 'Which accounts have a low limit, or one of these numbers?',
    ask: column('accounts', 'account_id', {$or: [{limit: {$lte: 8000}}, {account_id: {$in: [371138, 557378, 1]}}]}),
    expect: ({accounts}) => ascending(
      accounts.filter((a) => a.limit <= 8000 || [371138, 557378].includes(a.account_id)).map((a) => a.account_id)),
  },
  {
    text: 'Which restaurants would a validator for address and rating refuse?',
    ask: column('restaurants', 'URL', {$nor: [{$jsonSchema: {
      required: ['address', 'rating'],
      properties: {address: {bsonType: 'string'}, rating: {type: 'number', minimum: 1, maximum: 6}},
    }}]}),
    expect: ({restaurants}) => ascending(restaurants
      .filter(({address, rating}) => !(typeof address === 'string' && rating >= 1 && rating <= 6)).map(({URL}) => URL)),
  },
];
