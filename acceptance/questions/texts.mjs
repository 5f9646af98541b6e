// SPDX-License-Identifier: Apache-2.0
// Questions about words and the order of names. Words are expected by regular expressions, orders by Intl.Collator.

import {IGNORING_CASE} from './documents.mjs';
import {aggregate, ascending, column, grouped} from './plain.mjs';

const titles = (search) => column('books', 'title', {$text: {$search: search}});
const mentions = (book, words) => words.test(`${book.title}\n${book.shortDescription ?? ''}`);
const titlesOf = (books, test) => ascending(books.filter(test).map(({title}) => title));

export default [
  {
    text: 'Which books mention patterns or recipes, in the singular or plural?',
    ask: titles('patterns recipe'),
    expect: ({books}) => titlesOf(books, (book) => mentions(book, /\b(pattern|recipe)s?\b/i)),
  },
  {
    text: 'Which books have the phrase "second edition" but not the word Java?',
    ask: titles('"second edition" -java'),
    expect: ({books}) => titlesOf(books, (book) => mentions(book, /second edition/i) && !mentions(book, /\bjava\b/i)),
  },
  {
    text: 'Do books with Ruby in the title come before those that only mention it?',
    ask: aggregate('books', {$match: {$text: {$search: 'ruby'}}}, {$sort: {score: {$meta: 'textScore'}}},
      {$project: {_id: 0, inTitle: {$regexMatch: {input: '$title', regex: /\bruby\b/i}}}}),
    expect: ({books}) => books.filter((book) => mentions(book, /\bruby\b/i))
      .map(({title}) => ({inTitle: /\bruby\b/i.test(title)})).sort((a, b) => b.inTitle - a.inTitle),
  },
  {
    text: 'Which pizza places call themselves cafe or express?',
    ask: column('restaurants', 'URL', {type_of_food: 'Pizza', $text: {$search: 'CAFÉ express'}}),
    expect: ({restaurants}) => ascending(restaurants
      .filter((r) => r.type_of_food === 'Pizza' && /(?<![\w'])(caf[eé]|express)(?![\w'])/i.test(r.name)).map(({URL}) => URL)),
  },
  {
    text: 'Which restaurants are called Bay of Bengal, in any letter case?',
    ask: column('restaurants', 'URL', {name: 'bay OF bengal'}, {collation: IGNORING_CASE, sort: {_id: 1}}),
    expect: ({restaurants}) => restaurants.filter(({name}) => name.toLowerCase() === 'bay of bengal').map(({URL}) => URL),
  },
  {
    text: 'How does a Swedish list order the cities of Sweden?',
    ask: column('cities', 'name', {country: 'SE'}, {sort: {name: 1}, collation: {locale: 'sv'}}),
    expect: ({cities}) => cities.filter(({country}) => country === 'SE').map(({name}) => name).sort(new Intl.Collator('sv').compare),
  },
  {
    text: 'In how many languages is Peru written with these four letters, whatever their case and accents?',
    ask: (db) => db.collection('countries').aggregate(
      [{$match: {'Country Name': 'peru'}}, {$group: {_id: '$Country Name', n: {$sum: 1}}}, {$unset: '_id'}],
      {collation: {locale: 'en', strength: 1}}).toArray(),
    expect: ({countries}) => grouped(countries, (country) =>
      String(country['Country Name']).normalize('NFD').replace(/\p{M}/gu, '').toLowerCase())
      .filter(([name]) => name === 'peru').map(([, all]) => ({n: all.length})),
  },
];
