// SPDX-License-Identifier: Apache-2.0
// Loads the parts of the shell that few scripts need when they are first used, so that the shell starts quickly.
(function (tap, global) {
  'use strict';

  const parts = new Map();
  /** What the file of that name returns. */
  tap.part = (name) => {
    if (!parts.has(name)) {
      parts.set(name, tap.host.source(name)(tap, global));
    }
    return parts.get(name);
  };

  /** Defines properties whose values are computed when they are first read; scripts may replace them. */
  tap.lazily = (object, names, compute) => {
    for (const name of names) {
      let known = false;
      let value;
      const set = (given) => {
        [known, value] = [true, given];
      };
      const get = () => {
        if (!known) {
          set(compute(name));
        }
        return value;
      };
      Object.defineProperty(object, name, { get, set, enumerable: true, configurable: true });
    }
  };

  const types = {
    numbers: ['Long', 'Timestamp', 'Int32', 'Double', 'Decimal128', 'NumberLong', 'NumberInt', 'NumberDecimal'],
    binary: ['Binary', 'BinData', 'HexData', 'MD5', 'UUID', 'LegacyJavaUUID', 'LegacyCSharpUUID', 'LegacyPythonUUID'],
  };
  const functions = {
    ejson: ['EJSON'],
    'node/buffer': ['Buffer', 'TextEncoder', 'TextDecoder', 'atob', 'btoa'],
    'node/timers': ['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate', 'queueMicrotask'],
    'node/util': ['structuredClone'],
    'node/perf_hooks': ['performance'],
  };
  /** The constructors that the host (JsWriter) uses, which scripts cannot replace. */
  tap.types = {};
  for (const [part, names] of Object.entries(types)) {
    tap.lazily(tap.types, names, (name) => tap.part(part)[name]);
    tap.lazily(globalThis, names, (name) => tap.callable(tap.types[name]));
  }
  for (const [part, names] of Object.entries(functions)) {
    tap.lazily(globalThis, names, (name) => tap.part(part)[name]);
  }
  tap.lazily(globalThis, ['assert', 'console', 'crypto', 'fs', 'os', 'path', 'process', 'require', 'util'], (name) => tap.part(`node/${name}`));
  global.global = globalThis;
})
