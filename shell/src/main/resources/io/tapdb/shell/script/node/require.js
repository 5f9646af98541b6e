// SPDX-License-Identifier: Apache-2.0
// require: the modules of Node.js that the shell has, and CommonJS modules and JSON in files.
(function (tap, global) {
  'use strict';
  const part = (name) => tap.part(`node/${name}`);

  const builtIn = new Map([
    ...['assert', 'buffer', 'console', 'crypto', 'fs', 'os', 'path', 'perf_hooks', 'process', 'timers', 'util'].map((name) => [name, () => part(name)]),
    ['assert/strict', () => part('assert').strict],
    ['fs/promises', () => part('fs').promises],
    ['path/posix', () => part('path')],
    ['timers/promises', () => part('timers').promises],
  ]);
  const refused = new Map(Object.entries({
    'scripts start no processes or threads': 'child_process cluster worker_threads',
    'scripts reach the network only through connect() and Mongo()': 'dgram dns http http2 https inspector net tls',
    [`of the modules of Node.js the shell has ${[...builtIn.keys()].filter((name) => !name.includes('/')).join(', ')}`]:
      'async_hooks events module querystring readline repl stream string_decoder tty url v8 vm zlib',
  }).flatMap(([reason, names]) => names.split(' ').map((name) => [name, reason])));

  const failure = (code, message) => Object.assign(new Error(message), { code });
  const textOf = (file) => part('fs').readFileSync(file, 'utf8').replace(/^\uFEFF/, '');

  const asFile = (file) =>
    [file, `${file}.js`, `${file}.json`].find((one) => part('fs').existsSync(one) && part('fs').statSync(one).isFile());
  const asDirectory = (directory) => {
    const manifest = asFile(`${directory}/package.json`);
    const { main } = manifest === undefined ? {} : JSON.parse(textOf(manifest));
    const start = part('path').resolve(directory, main ?? 'index');
    return asFile(start) ?? asFile(`${start}/index`) ?? asFile(`${directory}/index`);
  };

  /** The directories `node_modules` in a directory and above it. */
  const packageDirectories = (directory) =>
    [part('path').join(directory, 'node_modules'), ...(directory === '/' ? [] : packageDirectories(part('path').dirname(directory)))];

  const resolve = (name, directories) => {
    const bare = name.replace(/^node:/, '');
    if (builtIn.has(bare)) {
      return name;
    }
    const reason = refused.get(bare.split('/')[0]);
    if (reason !== undefined) {
      throw failure('MODULE_NOT_FOUND', `The module '${name}' is not available: ${reason}`);
    }
    for (const directory of /^\.{0,2}(\/|$)/.test(name) ? directories : directories.flatMap(packageDirectories)) {
      const place = part('path').resolve(directory, name);
      const found = asFile(place) ?? asDirectory(place);
      if (found !== undefined) {
        return part('fs').realpathSync(found);
      }
    }
    throw failure('MODULE_NOT_FOUND', `Cannot find module '${name}'`);
  };

  /** The modules by their files. A module is here while it runs, so that modules may require each other. */
  const cache = Object.create(null);

  const run = (module) => {
    const text = textOf(module.filename);
    if (module.filename.endsWith('.json')) {
      module.exports = JSON.parse(text);
    } else {
      // the function begins in the first line, so that line numbers stay right
      const source = `(function (exports, require, module, __filename, __dirname) {${text.replace(/^#!/, '//')}\n})`;
      tap.host.compile(source, module.filename).call(module.exports, module.exports, module.require, module, module.filename, module.path);
    }
    module.loaded = true;
  };

  const exportsOf = (filename) => {
    if (filename in cache) {
      return cache[filename].exports;
    }
    const path = part('path').dirname(filename);
    const module = { id: filename, filename, path, exports: {}, loaded: false, require: requireIn(() => [path]) };
    cache[filename] = module;
    try {
      run(module);
    } catch (error) {
      delete cache[filename];
      throw error;
    }
    return module.exports;
  };

  const requireIn = (directories) => {
    const require = (name) => builtIn.get(name.replace(/^node:/, ''))?.() ?? exportsOf(resolve(name, directories()));
    return Object.assign(require, { cache, resolve: (name) => resolve(name, directories()) });
  };

  // mongosh looks in the working directory only
  return requireIn(() => [part('process').cwd(), ...(global.__dirname === undefined ? [] : [global.__dirname])]);
})
