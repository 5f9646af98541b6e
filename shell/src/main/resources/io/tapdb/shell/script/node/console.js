// SPDX-License-Identifier: Apache-2.0
// The object `console`. As in mongosh, it prints everything to standard output, like `print`.
(function (tap) {
  'use strict';
  const { host, print } = tap;

  const counts = new Map();
  const starts = new Map();
  const now = () => host.uptimeMillis();
  const cell = (value) => (value === undefined ? '' : host.pretty(value, true));

  const console = {
    log: print,
    info: print,
    warn: print,
    error: print,
    debug: print,
    trace: print,
    dir: (value) => print(value),
    group: print,
    groupEnd() {},
    clear: () => void host.clearScreen(),
    assert: (holds, ...all) => void (holds || print(all.length === 0 ? 'Assertion failed' : 'Assertion failed:', ...all)),
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      print(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = 'default') => void counts.delete(label),
    time: (label = 'default') => void starts.set(label, now()),
    timeLog: (label = 'default', ...all) => void (starts.has(label) && print(`${label}: ${(now() - starts.get(label)).toFixed(3)}ms`, ...all)),
    timeEnd(label = 'default') {
      console.timeLog(label);
      starts.delete(label);
    },
    table(data, names) {
      if (data === null || typeof data !== 'object') {
        return print(data);
      }
      const hasFields = (row) => row !== null && typeof row === 'object' && tap.kindOf(row) === 'object';
      const rows = Object.entries(data).map(([index, row]) => [index, hasFields(row) ? row : { Values: row }]);
      const columns = names ?? [...new Set(rows.flatMap(([, row]) => Object.keys(row)))];
      return print(String(tap.table(['(index)', ...columns], rows.map(([index, row]) => [index, ...columns.map((name) => cell(row[name]))]))));
    },
  };
  return console;
})
