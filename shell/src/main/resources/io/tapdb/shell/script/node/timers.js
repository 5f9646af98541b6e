// SPDX-License-Identifier: Apache-2.0
// The timers of Node.js. They fire while the shell sleeps or waits for a promise.
(function (tap) {
  'use strict';
  const { host } = tap;
  const now = () => host.uptimeMillis();

  /** What is to be done when, by the timers' numbers, in the order in which they were set. */
  const pending = new Map();
  let lastNumber = 0;

  class Timeout {
    #number = ++lastNumber;
    ref() {
      return this;
    }
    unref() {
      return this;
    }
    [Symbol.toPrimitive]() {
      return this.#number;
    }
  }

  const start = (action, millis, repeats, values) => {
    if (typeof action !== 'function') {
      throw new TypeError('A timer takes a function');
    }
    const timer = new Timeout();
    pending.set(Number(timer), { run: () => action(...values), due: now() + millis, every: repeats ? millis : undefined });
    return timer;
  };
  const delay = (millis) => (Number(millis) >= 1 ? Number(millis) : 1);
  const clear = (timer) => void pending.delete(Number(timer));

  /** Waits for the next timer that is due before a time, and runs it; returns whether there was one. */
  tap.fireTimer = (before = Infinity) => {
    const [number, timer] = [...pending].reduce((first, one) => (one[1].due < first[1].due ? one : first), [undefined, { due: before }]);
    if (number === undefined) {
      return false;
    }
    host.sleep(Math.ceil(timer.due - now()));
    pending.delete(number);
    if (timer.every !== undefined) {
      pending.set(number, { ...timer, due: now() + timer.every });
    }
    timer.run();
    return true;
  };

  tap.sleep = (millis) => {
    const end = now() + millis;
    while (tap.fireTimer(end)) {
      // the next one may be due as well
    }
    host.sleep(Math.ceil(end - now()));
  };

  const timers = {
    setTimeout: (action, millis, ...values) => start(action, delay(millis), false, values),
    setInterval: (action, millis, ...values) => start(action, delay(millis), true, values),
    setImmediate: (action, ...values) => start(action, 0, false, values),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
    queueMicrotask: (action) => void Promise.resolve().then(() => action()),
    promises: {
      setTimeout: (millis, value) => new Promise((done) => timers.setTimeout(done, millis, value)),
      setImmediate: (value) => new Promise((done) => timers.setImmediate(done, value)),
    },
  };
  timers.setTimeout[Symbol.for('nodejs.util.promisify.custom')] = timers.promises.setTimeout;
  return timers;
})
