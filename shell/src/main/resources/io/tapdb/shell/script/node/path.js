// SPDX-License-Identifier: Apache-2.0
// The module `path` of Node.js, for POSIX systems.
(function (tap) {
  'use strict';

  const checked = (text) => {
    if (typeof text !== 'string') {
      throw new TypeError(`A path is a string, not ${typeof text}`);
    }
    return text;
  };
  const isAbsolute = (text) => checked(text).startsWith('/');
  const withoutEndSlashes = (text) => checked(text).replace(/(?<=[^/])\/+$/, '');

  /** The names in a path, without `.` and with `..` only at the start of a relative one. */
  const namesIn = (text) => {
    const names = [];
    for (const name of text.split('/').filter((one) => one !== '' && one !== '.')) {
      if (name === '..' && names.length > 0 && names.at(-1) !== '..') {
        names.pop();
      } else if (name !== '..' || !isAbsolute(text)) {
        names.push(name);
      }
    }
    return names;
  };

  const path = {
    sep: '/',
    delimiter: ':',
    isAbsolute,
    normalize(text) {
      const whole = (isAbsolute(text) ? '/' : '') + namesIn(text).join('/') || '.';
      return text.endsWith('/') && whole !== '/' ? `${whole}/` : whole;
    },
    join: (...all) => path.normalize(all.filter((one) => checked(one) !== '').join('/')),
    resolve(...all) {
      const from = all.findLastIndex(isAbsolute);
      return `/${namesIn((from < 0 ? [tap.part('node/process').cwd(), ...all] : all.slice(from)).join('/')).join('/')}`;
    },
    relative(from, to) {
      const [start, end] = [from, to].map((one) => namesIn(path.resolve(one)));
      const differing = start.findIndex((name, i) => name !== end[i]);
      const shared = differing < 0 ? start.length : differing;
      return [...start.slice(shared).fill('..'), ...end.slice(shared)].join('/');
    },
    dirname: (text) => path.parse(text).dir || '.',
    basename(text, suffix) {
      const { base } = path.parse(text);
      return suffix && base !== suffix && base.endsWith(suffix) ? base.slice(0, -suffix.length) : base;
    },
    extname: (text) => path.parse(text).ext,
    parse(text) {
      const whole = withoutEndSlashes(text);
      const slash = whole.lastIndexOf('/');
      const base = whole.slice(slash + 1);
      const dot = base.lastIndexOf('.');
      const ext = dot > 0 && base !== '..' ? base.slice(dot) : '';
      const dir = slash === 0 ? '/' : whole.slice(0, Math.max(0, slash));
      return { root: isAbsolute(text) ? '/' : '', dir, base, ext, name: base.slice(0, base.length - ext.length) };
    },
    format({ root = '', dir, base, name = '', ext = '' }) {
      const start = !dir || dir === root ? root : `${dir}/`;
      return start + (base || name + ext.replace(/^(?=[^.])/, '.'));
    },
  };
  path.posix = path;
  return path;
})
