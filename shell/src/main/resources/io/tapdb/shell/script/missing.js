// SPDX-License-Identifier: Apache-2.0
// What to say when a script calls a function that does not exist.
(function (tap, global) {
  'use strict';

  /** Functions of mongosh that have no counterpart here, by what is missing. */
  const absent = new Map(Object.entries({
    'a session has it: db.getMongo().startSession()': [
      'startSession', 'withTransaction', 'startTransaction', 'commitTransaction', 'abortTransaction'],
    'there is no sharding': [
      'printShardingStatus', 'getShardDistribution', 'getShardVersion', 'getShardLocation', 'analyzeShardKey',
      'configureQueryAnalyzer', 'checkMetadataConsistency', 'convertShardKeyToHashed'],
    'a collection has it': ['bulkWrite'],
    'MongoDB has removed it too': [
      'cloneDatabase', 'cloneCollection', 'copyDatabase', 'getLastError', 'getLastErrorObj', 'maxScan', 'setSlaveOk',
      'setCausalConsistency', 'isCausalConsistency'],
    "TapDB's shell lacks it": ['sql', 'addOption', 'objsLeftInBatch'],
    'there is no encryption': [
      'createEncryptedCollection', 'compactStructuredEncryptionData', 'getKeyVault', 'getClientEncryption'],
  }).flatMap(([reason, names]) => names.map((name) => [name, reason])));

  /** The number of letters to insert, delete, change or swap to get from one word to the other. */
  const distance = (from, to) => {
    const rows = [Array.from({ length: to.length + 1 }, (_, j) => j)];
    for (let i = 1; i <= from.length; i++) {
      const row = [i];
      for (let j = 1; j <= to.length; j++) {
        const same = from[i - 1] === to[j - 1];
        row[j] = Math.min(rows[i - 1][j] + 1, row[j - 1] + 1, rows[i - 1][j - 1] + (same ? 0 : 1));
        if (i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1]) {
          row[j] = Math.min(row[j], rows[i - 2][j - 2] + 1);
        }
      }
      rows.push(row);
    }
    return rows[from.length][to.length];
  };

  const maxNames = 3;
  /** The existing names that are probably meant, closest first. */
  const closeNames = (name, names) => {
    const typed = name.toLowerCase();
    const allowed = Math.max(1, Math.floor(typed.length / 4));
    const close = [...new Set(names)]
      .map((one) => {
        const other = one.toLowerCase();
        const begins = typed.length > 2 && other.startsWith(typed);
        return { one, far: Math.min(distance(typed, other), begins ? allowed : Infinity) };
      })
      .filter(({ far }) => far <= allowed)
      .sort((a, b) => a.far - b.far || a.one.length - b.one.length);
    return close.filter(({ far }) => far <= close[0].far + 1).slice(0, maxNames).map(({ one }) => one);
  };

  const hint = (name, names) => {
    const close = closeNames(name, names);
    return absent.get(name) ?? (close.length === 0 ? null : `did you mean ${close.join(' or ')}?`);
  };

  /** Throws the error for a call of a function that does not exist. */
  tap.noFunction = (owner, name, names) => {
    const more = hint(name, names);
    throw new TypeError(`${owner}.${name} is not a function${more === null ? '' : `: ${more}`}`);
  };

  /** Makes calls of misspelt functions fail with a hint, for an object or for all of a type. */
  tap.withHints = (object, owner) => {
    const last = new Proxy({}, {
      get: (target, name, self) =>
        typeof name === 'symbol' || name in target || name.startsWith('_') || hint(name, tap.methodsOf(self)) === null
          ? Reflect.get(target, name, self)
          : () => tap.noFunction(owner, name, tap.methodsOf(self)),
    });
    Object.setPrototypeOf(object, last);
  };

  /** Gives an object functions that only say that they are missing. */
  tap.refusing = (object, owner, names, reason = "TapDB's shell lacks it") => {
    for (const name of names.split(' ')) {
      const value = () => {
        throw new TypeError(`${owner === null ? '' : `${owner}.`}${name} is not a function: ${reason}`);
      };
      Object.defineProperty(object, name, { value, writable: true, configurable: true });
    }
    return object;
  };
  tap.refusing(globalThis, null, 'fetch', 'scripts reach the network only through connect() and Mongo()');
  tap.refusing(globalThis, null, 'convertShardKeyToHashed', absent.get('convertShardKeyToHashed'));

  const nothing = Object.create(null);
  global.sh = new Proxy(nothing, {
    get: (target, name) =>
      typeof name === 'symbol' || name.startsWith('_') ? undefined
        : () => {
          throw new TypeError(`sh.${name} is not a function: there is no sharding`);
        },
  });
})
