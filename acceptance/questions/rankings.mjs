// SPDX-License-Identifier: Apache-2.0
// Questions about ranks in groups, and about series.

import {aggregate, column, grouped, mean, rated, sorted, sum, unique} from './plain.mjs';

const booksByYear = [
  {$match: {publishedDate: {$type: 'date'}}},
  {$group: {_id: {$year: '$publishedDate'}, n: {$sum: 1}}},
];
const byYear = (books) => grouped(books.filter((book) => book.publishedDate), (book) => book.publishedDate.getUTCFullYear())
  .map(([_id, all]) => ({_id, n: all.length}));

const exams = [
  {$unwind: '$scores'}, {$match: {'scores.type': 'exam'}},
  {$project: {_id: 0, class_id: 1, student_id: 1, score: '$scores.score'}},
];
const examsOf = (grades) => grades.flatMap(({class_id, student_id, scores}) =>
  scores.filter(({type}) => type === 'exam').map(({score}) => ({class_id, student_id, score})));

export default [
  {
    text: 'Who wrote the three best exams of each class?',
    ask: aggregate('grades', ...exams,
      {$group: {_id: '$class_id', best: {$topN: {n: 3, sortBy: {score: -1}, output: '$student_id'}}}}, {$sort: {_id: 1}}),
    expect: ({grades}) => grouped(examsOf(grades), (exam) => exam.class_id)
      .map(([_id, all]) => ({_id, best: sorted(all, '-score').slice(0, 3).map((exam) => exam.student_id)})),
  },
  {
    text: 'How far is each exam behind the next better one, and from the mean of its class?',
    ask: aggregate('grades', ...exams,
      {$setWindowFields: {partitionBy: '$class_id', sortBy: {score: -1},
        output: {better: {$shift: {output: '$score', by: -1}}, mean: {$avg: '$score'}}}},
      {$sort: {class_id: 1, score: -1}},
      {$project: {behind: {$subtract: ['$better', '$score']}, above: {$subtract: ['$score', '$mean']}}}),
    expect: ({grades}) => grouped(examsOf(grades), (exam) => exam.class_id).flatMap(([, all]) => {
      const scores = sorted(all, '-score').map(({score}) => score);
      return scores.map((score, i) => ({behind: i === 0 ? null : scores[i - 1] - score, above: score - mean(scores)}));
    }),
  },
  {
    text: 'What rank has each restaurant in Leeds among those of its kind, with ties?',
    ask: aggregate('rated', {$match: {outcode: /^LS/}},
      {$setWindowFields: {partitionBy: '$type_of_food', sortBy: {rating: -1}, output: {rank: {$rank: {}}, dense: {$denseRank: {}}}}},
      {$project: {_id: 0, URL: 1, rank: 1, dense: 1}}, {$sort: {URL: 1}}),
    expect: ({restaurants}) => {
      const here = rated(restaurants).filter(({outcode}) => outcode.startsWith('LS'));
      return sorted(here.map(({URL, rating, type_of_food}) => {
        const better = here.filter((r) => r.type_of_food === type_of_food && r.rating > rating).map((r) => r.rating);
        return {URL, rank: better.length + 1, dense: unique(better).length + 1};
      }), 'URL');
    },
  },
  {
    text: 'How many books had been published by the end of each year?',
    ask: aggregate('books', ...booksByYear,
      {$setWindowFields: {sortBy: {_id: 1}, output: {total: {$sum: '$n', window: {documents: ['unbounded', 'current']}}}}}),
    expect: ({books}) => byYear(books).map((year, i, all) => ({...year, total: sum(all.slice(0, i + 1).map(({n}) => n))})),
  },
  {
    text: 'What is the moving average of books over three years?',
    ask: aggregate('books', ...booksByYear,
      {$setWindowFields: {sortBy: {_id: 1}, output: {average: {$avg: '$n', window: {range: [-2, 0]}}}}}),
    expect: ({books}) => byYear(books).map((year, _, all) => (
      {...year, average: mean(all.filter(({_id}) => _id <= year._id && _id >= year._id - 2).map(({n}) => n))})),
  },
  {
    text: 'How many books on Java came out in each year, also in those without any?',
    ask: aggregate('books', {$match: {categories: 'Java'}}, ...booksByYear,
      {$densify: {field: '_id', range: {step: 1, bounds: [1990, 2020]}}}, {$fill: {output: {n: {value: 0}}}}, {$sort: {_id: 1}}),
    expect: ({books}) => {
      const years = byYear(books.filter(({categories}) => categories.includes('Java')));
      return Array.from({length: 30}, (_, i) => years.find(({_id}) => _id === 1990 + i) ?? {_id: 1990 + i, n: 0});
    },
  },
  {
    text: 'What is on the third page of the cities of three countries, by name?',
    ask: column('cities', 'name', {country: {$in: ['AT', 'CH', 'LI']}}, {sort: {name: 1}, skip: 40, limit: 20}),
    expect: ({cities}) => sorted(cities.filter(({country}) => ['AT', 'CH', 'LI'].includes(country)), 'name')
      .slice(40, 60).map(({name}) => name),
  },
];
