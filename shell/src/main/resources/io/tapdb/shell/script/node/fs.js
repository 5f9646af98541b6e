// SPDX-License-Identifier: Apache-2.0
// The module `fs` of Node.js. Its functions with callbacks and promises do their work at once too.
(function (tap) {
  'use strict';
  const { host } = tap;
  const { Buffer } = tap.part('node/buffer');
  const path = tap.part('node/path');

  const constants = { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4, COPYFILE_EXCL: 1 };
  const optionsOf = (given, name) => (given !== null && typeof given === 'object' ? given : { [name]: given ?? undefined });
  const modeOf = (mode) => (typeof mode === 'string' ? parseInt(mode, 8) : mode);
  const positionOf = (position) => Number(position ?? -1);

  /** Adds to the failure of a call what Node.js tells about it. */
  const described = (error, syscall, file) =>
    Object.assign(error, { syscall, path: file, message: `${error.code}: ${error.message}, ${syscall}${file === undefined ? '' : ` '${file}'`}` });
  const failure = (code, reason, syscall, file) => described(Object.assign(new Error(reason), { code }), syscall, file);

  /** Calls the host with a file's descriptor or name. */
  const call = (syscall, file, ...rest) => {
    const isOpen = typeof file === 'number';
    try {
      return host[`fs.${syscall}`](isOpen ? file : tap.located(named(file)), ...rest);
    } catch (error) {
      throw typeof error.code === 'string' ? described(error, syscall, isOpen ? undefined : String(file)) : error;
    }
  };
  const named = (file) => {
    if (typeof file !== 'string' && !Buffer.isBuffer(file)) {
      throw new TypeError(`A path is a string, not ${typeof file}`);
    }
    if (file.length === 0) {
      throw Object.assign(new Error('no such file or directory'), { code: 'ENOENT' });
    }
    return String(file);
  };

  const withOpen = (file, flag, mode, use) => {
    if (typeof file === 'number') {
      return use(file);
    }
    const descriptor = sync.open(file, flag, mode);
    try {
      return use(descriptor);
    } finally {
      sync.close(descriptor);
    }
  };

  /** What statSync and readdirSync tell about a file. */
  class Entry {
    #type;
    constructor(mode, fields) {
      this.#type = mode & 0o170000;
      Object.assign(this, fields);
    }
    isFile() {
      return this.#type === 0o100000;
    }
    isDirectory() {
      return this.#type === 0o040000;
    }
    isSymbolicLink() {
      return this.#type === 0o120000;
    }
  }

  const stat = (syscall) => (file, { throwIfNoEntry = true } = {}) => {
    try {
      const facts = call(syscall, file);
      return new Entry(facts.mode, { ...facts, ...Object.fromEntries(['atime', 'mtime', 'ctime', 'birthtime'].map((name) => [name, new Date(facts[`${name}Ms`])])) });
    } catch (error) {
      if (throwIfNoEntry || (error.code !== 'ENOENT' && error.code !== 'ENOTDIR')) {
        throw error;
      }
      return undefined;
    }
  };

  const sync = {
    open: (file, flag = 'r', mode = 0o666) => call('open', file, String(flag), modeOf(mode)),
    close: (descriptor) => void call('close', descriptor),
    fsync: (descriptor) => void call('fsync', descriptor),
    read(descriptor, buffer, ...rest) {
      const { offset = 0, length = buffer.length - offset, position } =
        typeof rest[0] === 'object' ? rest[0] : { offset: rest[0], length: rest[1], position: rest[2] };
      const bytes = call('read', descriptor, length, positionOf(position));
      buffer.set(bytes, offset);
      return bytes.length;
    },
    write(descriptor, data, ...rest) {
      const [offset = 0, length = data.length - offset] = rest;
      const [bytes, position] = typeof data === 'string' ? [Buffer.from(data, rest[1]), rest[0]] : [data.subarray(offset, offset + length), rest[2]];
      if (descriptor === 1 || descriptor === 2) {
        tap.part('node/process')[descriptor === 1 ? 'stdout' : 'stderr'].write(bytes);
      } else {
        call('write', descriptor, bytes, positionOf(position));
      }
      return bytes.length;
    },
    readFile(file, options) {
      const { encoding, flag } = optionsOf(options, 'encoding');
      const bytes = Buffer.from(withOpen(file, flag, undefined, (descriptor) => call('read', descriptor, -1, -1)).buffer);
      return encoding ? bytes.toString(encoding) : bytes;
    },
    writeFile(file, data, options) {
      const { encoding, flag = 'w', mode } = optionsOf(options, 'encoding');
      const bytes = tap.bytesOf(data, encoding);
      withOpen(file, flag, mode, (descriptor) => sync.write(descriptor, bytes));
    },
    appendFile: (file, data, options) => sync.writeFile(file, data, { flag: 'a', ...optionsOf(options, 'encoding') }),
    copyFile: (from, to, mode = 0) =>
      sync.writeFile(to, sync.readFile(from), { flag: mode & constants.COPYFILE_EXCL ? 'wx' : 'w', mode: sync.stat(from).mode & 0o777 }),
    stat: stat('stat'),
    lstat: stat('lstat'),
    access: (file, mode = constants.F_OK) => void call('access', file, mode),
    chmod: (file, mode) => void call('chmod', file, modeOf(mode)),
    rename: (from, to) => void call('rename', from, tap.located(named(to))),
    symlink: (target, file) => void call('symlink', file, named(target)),
    readlink: (file) => call('readlink', file),
    realpath: (file) => call('realpath', file),
    readdir(directory, options) {
      const { withFileTypes, recursive } = optionsOf(options, 'encoding');
      const entries = (below) => call('scandir', below === '' ? directory : path.join(directory, below)).flatMap((name) => {
        const inner = path.join(below, name);
        const mode = withFileTypes || recursive ? call('lstat', path.join(directory, inner)).mode : 0;
        const parentPath = path.join(directory, below);
        const entry = new Entry(mode, { name, parentPath, path: parentPath });
        return [withFileTypes ? entry : inner, ...(recursive && entry.isDirectory() ? entries(inner) : [])];
      });
      return entries('');
    },
    /** Returns the first directory that it has made, if it is recursive. */
    mkdir(directory, options) {
      const { recursive, mode = 0o777 } = optionsOf(options, 'mode');
      if (!recursive) {
        return void call('mkdir', directory, modeOf(mode));
      }
      const whole = path.resolve(directory);
      if (sync.stat(whole, { throwIfNoEntry: false })?.isDirectory()) {
        return undefined;
      }
      const first = sync.mkdir(path.dirname(whole), options);
      call('mkdir', whole, modeOf(mode));
      return first ?? whole;
    },
    mkdtemp(prefix) {
      const directory = prefix + host.newUuid().slice(0, 8);
      sync.mkdir(directory, 0o700);
      return directory;
    },
    unlink(file) {
      if (sync.lstat(file).isDirectory()) {
        throw failure('EISDIR', 'illegal operation on a directory', 'unlink', file);
      }
      call('remove', file);
    },
    rmdir(directory, { recursive } = {}) {
      if (!sync.lstat(directory).isDirectory()) {
        throw failure('ENOTDIR', 'not a directory', 'rmdir', directory);
      }
      // lstat keeps the removal from following links
      (recursive ? sync.readdir(directory) : []).forEach((name) => sync.rm(`${directory}/${name}`, { recursive }));
      call('remove', directory);
    },
    rm(file, { recursive, force } = {}) {
      const entry = sync.lstat(file, { throwIfNoEntry: !force });
      if (entry !== undefined) {
        (recursive && entry.isDirectory() ? sync.rmdir : sync.unlink)(file, { recursive });
      }
    },
  };

  const fs = {
    constants,
    promises: { constants },
    existsSync(file) {
      try {
        sync.access(file);
        return true;
      } catch (missing) {
        return false;
      }
    },
  };
  const ofDescriptors = ['open', 'close', 'fsync', 'read', 'write'];
  for (const [name, action] of Object.entries(sync)) {
    fs[`${name}Sync`] = action;
    if (!ofDescriptors.includes(name)) {
      fs.promises[name] = async (...all) => action(...all);
      fs[name] = (...all) => {
        const done = all.pop();
        if (typeof done !== 'function') {
          throw new TypeError(`fs.${name} takes a callback; fs.${name}Sync does not`);
        }
        fs.promises[name](...all).then((result) => done(null, result), done);
      };
    }
  }
  return tap.refusing(fs, 'fs', `createReadStream createWriteStream watch watchFile cpSync ${ofDescriptors.join(' ')}`);
})
