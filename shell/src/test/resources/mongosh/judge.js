// SPDX-License-Identifier: Apache-2.0
// Holds the shell that runs it, mongosh or TapDB's, to the tables in this directory. A line of a table is
//   EXPRESSION ==> the answer of mongosh [==> the answer of TapDB's shell, if it differs on purpose]
// With ANSWERS=rewrite in its environment, mongosh writes its answers into the tables.
const files = require('fs');
const scratch = files.mkdtempSync(require('path').join(require('os').tmpdir(), 'answers-'));
const isTapdb = typeof TapServerError === 'function';
const arrow = ' ==> ';

// What the expressions may use, beside the empty directory `scratch`.
db = db.getSiblingDB('answers');
const hex = '65a000000000000000000001';
const uuid = '01234567-89ab-4def-8123-456789abcdef';
const address = db.hello().primary;
let made = 0;
const fresh = () => db.getCollection(`f${++made}`);
const three = () => {
  db.c.deleteMany({});
  db.c.insertMany([{ _id: 1, k: 'a' }, { _id: 2, k: 'b' }, { _id: 3, k: 'a' }]);
  return db.c;
};
const stored = (v) => {
  db.v.replaceOne({ _id: 1 }, { v }, { upsert: true });
  const { type, back } = db.v.aggregate([{ $project: { type: { $type: '$v' }, back: '$v' } }]).next();
  return [type, back];
};
const caught = (action) => {
  try {
    action();
  } catch (error) {
    return error;
  }
  return 'nothing is thrown';
};
const pick = (object, names) => names.split(' ').map((name) => object[name]);
const file = (name, content) => {
  const whole = `${scratch}/${name}`;
  files.mkdirSync(whole.slice(0, whole.lastIndexOf('/')), { recursive: true });
  files.writeFileSync(whole, content);
  return whole;
};

/** The public names of an object and its prototypes. */
const namesOf = (object) =>
  object === null || Object.getPrototypeOf(object) === null ? []
    : [...Object.getOwnPropertyNames(object).filter((name) => !/^(_|constructor$|help$|platforms$)/.test(name)), ...namesOf(Object.getPrototypeOf(object))];
/** Those of some names that an object lacks. */
const lacking = (object, names) => names.split(' ').filter((name) => !namesOf(object).includes(name));

/** A value as one line that shows its type. */
function written(value) {
  if (typeof value === 'string') {
    return JSON.stringify(value.replaceAll(scratch, 'SCRATCH'));
  }
  if (value === null || typeof value !== 'object') {
    return typeof value === 'bigint' ? `${value}n` : Object.is(value, -0) ? '-0' : String(value);
  }
  if (Array.isArray(value)) {
    return `[${value.map(written).join(', ')}]`;
  }
  if (value._bsontype !== undefined) {
    return EJSON.stringify(value, { relaxed: false });
  }
  const type = Object.prototype.toString.call(value).slice(8, -1);
  if (type === 'Object') {
    return `{${Object.keys(value).map((key) => `${key}: ${written(value[key])}`).join(', ')}}`;
  }
  return `${type}(${type === 'Date' ? value.toJSON() : ArrayBuffer.isView(value) ? value.join() : value})`;
}

async function answerOf(expression) {
  try {
    return written(await expression());
  } catch (error) {
    // a name that the shell lacks must not pass for a refusal
    const lacking = /is not (a function|defined)/.test(error.message);
    return lacking ? `lacks: ${error.message}` : typeof error.code === 'number' ? `throws ${error.code}` : 'throws';
  }
}

/** Returns the number of expressions in a table, and notes the wrong answers. */
async function judge(table, wrong) {
  const lines = files.readFileSync(table, 'utf8').trimEnd().split('\n').map((line) => line.split(arrow));
  const rows = lines.filter(([expression]) => expression !== '' && !expression.startsWith('#'));
  // mongosh waits for the results of its functions in files, but not in eval
  load(file('rows.js', `globalThis.expressions = [\n${rows.map(([one]) => `() => ${one},\n`).join('')}];`));
  for (let i = 0; i < rows.length; i++) {
    const [expression, ofMongosh, ofTapdb = ofMongosh] = rows[i];
    const answer = await answerOf(globalThis.expressions[i]);
    if (!isTapdb && process.env.ANSWERS === 'rewrite') {
      rows[i][1] = answer;
    } else if (answer !== (isTapdb ? ofTapdb : ofMongosh)) {
      wrong.push(`${expression}\n  is     ${answer}\n  is not ${isTapdb ? ofTapdb : ofMongosh}`);
    }
  }
  if (!isTapdb && process.env.ANSWERS === 'rewrite') {
    files.writeFileSync(table, lines.map((line) => `${line.join(arrow)}\n`).join(''));
  }
  return rows.length;
}

(async (directory) => {
  const wrong = [];
  let count = 0;
  try {
    db.dropDatabase();
    for (const name of files.readdirSync(directory).filter((one) => one.endsWith('.txt'))) {
      count += await judge(`${directory}/${name}`, wrong);
    }
    db.dropDatabase();
  } finally {
    files.rmSync(scratch, { recursive: true });
  }
  if (wrong.length > 0) {
    throw new Error(`${wrong.length} of ${count} answers are wrong:\n${wrong.join('\n')}`);
  }
  print(`${count} answers are right`);
})(__dirname);
