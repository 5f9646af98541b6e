// SPDX-License-Identifier: Apache-2.0
// Questions about several collections.

import {aggregate, ascending, byCount, counted, grouped, mean, rated, sorted, sum, unique} from './plain.mjs';

const withAccounts = {$lookup: {from: 'accounts', localField: 'accounts', foreignField: 'account_id', as: 'held'}};
const held = (customer, accounts) => accounts.filter(({account_id}) => customer.accounts.includes(account_id));

export default [
  {
    text: 'Which ten customers have the highest credit limit in all?',
    ask: aggregate('customers', withAccounts, {$project: {_id: 0, email: 1, total: {$sum: '$held.limit'}}},
      {$sort: {total: -1, email: 1}}, {$limit: 10}),
    expect: ({customers, accounts}) => sorted(
      customers.map((c) => ({email: c.email, total: sum(held(c, accounts).map(({limit}) => limit))})),
      '-total', 'email').slice(0, 10),
  },
  {
    text: 'Which products do customers born before 1970 hold?',
    ask: aggregate('customers', {$match: {birthdate: {$lt: new Date(0)}}}, withAccounts, {$unwind: '$held'},
      {$unwind: '$held.products'}, ...byCount('$held.products')),
    expect: ({customers, accounts}) => counted(
      customers.filter(({birthdate}) => birthdate < 0).flatMap((c) => held(c, accounts)).flatMap((a) => a.products)),
  },
  {
    text: 'Who has an account with a limit below 9,000?',
    ask: aggregate('customers',
      {$lookup: {...withAccounts.$lookup, pipeline: [{$match: {limit: {$lt: 9000}}}]}},
      {$match: {held: {$ne: []}}}, {$project: {_id: 0, email: 1}}, {$sort: {email: 1}}),
    expect: ({customers, accounts}) => sorted(
      customers.filter((c) => held(c, accounts).some(({limit}) => limit < 9000)).map(({email}) => ({email})), 'email'),
  },
  {
    text: 'Which accounts have more than one owner?',
    ask: aggregate('accounts', {$lookup: {from: 'customers', localField: 'account_id', foreignField: 'accounts', as: 'of'}},
      {$match: {'of.1': {$exists: true}}}, {$project: {_id: 0, account_id: 1, owners: {$size: '$of'}}}, {$sort: {account_id: 1}}),
    expect: ({customers, accounts}) => sorted(
      accounts.map(({account_id}) => ({account_id, owners: customers.filter((c) => c.accounts.includes(account_id)).length}))
        .filter(({owners}) => owners > 1), 'account_id'),
  },
  {
    text: 'How many of the classes of each student have a number above 15?',
    ask: aggregate('students', {$match: {_id: {$lt: 60}}},
      {$lookup: {from: 'grades', let: {me: '$_id'}, as: 'classes',
        pipeline: [{$match: {$expr: {$and: [{$eq: ['$student_id', '$$me']}, {$gt: ['$class_id', 15]}]}}}]}},
      {$project: {n: {$size: '$classes'}}}, {$sort: {_id: 1}}),
    expect: ({students, grades}) => sorted(students.filter(({_id}) => _id < 60)
      .map(({_id}) => ({_id, n: grades.filter((g) => g.student_id === _id && g.class_id > 15).length})), '_id'),
  },
  {
    text: 'Which books are at most two co-authors away from those of Robi Sen?',
    ask: aggregate('books', {$limit: 1},
      {$graphLookup: {from: 'books', startWith: 'Robi Sen', connectFromField: 'authors', connectToField: 'authors',
        as: 'reached', maxDepth: 2, restrictSearchWithMatch: {authors: {$ne: ''}}}},
      {$unwind: '$reached'}, {$project: {_id: 0, title: '$reached.title'}}, {$sort: {title: 1}}),
    expect: ({books}) => {
      let authors = ['Robi Sen'];
      let reached = [];
      for (let depth = 0; depth <= 2; depth++) {
        reached = books.filter((book) => !book.authors.includes('') && book.authors.some((a) => authors.includes(a)));
        authors = reached.flatMap((book) => book.authors);
      }
      return sorted(reached.map(({title}) => ({title})), 'title');
    },
  },
  {
    text: 'Which first names are the most common among customers and students together?',
    ask: aggregate('customers', {$unionWith: 'students'}, ...byCount({$first: {$split: ['$name', ' ']}}), {$limit: 15}),
    expect: ({customers, students}) => counted([...customers, ...students].map(({name}) => name.split(' ')[0])).slice(0, 15),
  },
  {
    text: 'Which restaurants in the district N1 are better than the average of their kind?',
    ask: aggregate('rated', {$match: {outcode: 'N1'}},
      {$lookup: {from: 'foods', localField: 'type_of_food', foreignField: '_id', as: 'kind'}},
      {$match: {$expr: {$gt: ['$rating', {$first: '$kind.rating'}]}}}, {$project: {_id: 0, URL: 1}}, {$sort: {URL: 1}}),
    expect: ({restaurants}) => {
      const kinds = new Map(grouped(rated(restaurants), (r) => r.type_of_food));
      const isBetter = (r) => r.rating > mean(kinds.get(r.type_of_food).map(({rating}) => rating));
      return ascending(rated(restaurants).filter((r) => r.outcode === 'N1' && isBetter(r)).map(({URL}) => URL))
        .map((URL) => ({URL}));
    },
  },
  {
    text: 'Which products has the customer with this e-mail address?',
    ask: aggregate('customers', {$match: {email: 'arroyocolton@gmail.com'}}, withAccounts,
      {$project: {_id: 0, products: {$sortArray: {sortBy: 1, input: {
        $reduce: {input: '$held.products', initialValue: [], in: {$setUnion: ['$$value', '$$this']}}}}}}}),
    expect: ({customers, accounts}) => customers.filter(({email}) => email === 'arroyocolton@gmail.com')
      .map((c) => ({products: ascending(unique(held(c, accounts).flatMap((a) => a.products)))})),
  },
];
