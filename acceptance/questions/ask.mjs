// SPDX-License-Identifier: Apache-2.0
// Loads the documents and asks each question of the primary and of a secondary: node ask.mjs URI DIRECTORY [TEXT]

import assert from 'node:assert/strict';
import {MongoClient} from 'mongodb';
import {load} from './documents.mjs';
import groups from './groups.mjs';
import joins from './joins.mjs';
import places from './places.mjs';
import rankings from './rankings.mjs';
import texts from './texts.mjs';

const [uri, directory, wanted = ''] = process.argv.slice(2);

/** Like deepEqual, but numbers may differ by rounding, or by the question's relative tolerance. */
function assertSame(actual, expected, tolerance, path) {
  if (typeof expected === 'number' && typeof actual === 'number') {
    const allowed = Number.isInteger(expected) && Number.isInteger(actual) ? 0 : tolerance;
    const close = Math.abs(actual - expected) <= allowed * Math.max(1, Math.abs(expected));
    assert.ok(close, `${path} is ${actual}, not ${expected}`);
  } else if (actual && (Array.isArray(expected) || expected?.constructor === Object)) {
    assert.deepEqual(Object.keys(actual).sort(), Object.keys(expected).sort(), `${path} has other fields or elements`);
    Object.keys(expected).forEach((key) => assertSame(actual[key], expected[key], tolerance, `${path}.${key}`));
  } else {
    assert.deepEqual(actual, expected, `${path} is ${JSON.stringify(actual)}, not ${JSON.stringify(expected)}`);
  }
}

const client = await new MongoClient(uri, {w: 3}).connect();
try {
  const data = await load(client.db('questions'), directory);
  const questions = [...joins, ...groups, ...rankings, ...places, ...texts].filter((q) => q.text.includes(wanted));
  let failed = 0;
  for (const {text, ask, expect, tolerance = 1e-9} of questions) {
    try {
      const expected = expect(data);
      assert.ok(Object.keys(expected).length > 0, 'the question has no answer');
      for (const readPreference of ['primary', 'secondary']) {
        assertSame(await ask(client.db('questions', {readPreference})), expected, tolerance, readPreference);
      }
    } catch (error) {
      failed++;
      console.error(`FAIL ${text}\n  ${error.message}`);
    }
  }
  console.log(`questions: ${questions.length - failed} passed, ${failed} failed`);
  process.exitCode = failed > 0 || questions.length === 0 ? 1 : 0;
} finally {
  await client.close();
}
