// SPDX-License-Identifier: Apache-2.0
// Global functions and commands: show, use, print and the like.
(function (tap, global) {
  'use strict';
  const { host } = tap;

  /** Tables and reports print as they do at the prompt. */
  const printable = (value) => (value !== null && typeof value === 'object' && Object.hasOwn(value, '_shown') ? value._shown() : value);
  tap.print = (...all) => void host.print(all.map(printable));
  global.print = tap.print;
  global.printjson = (...all) => void host.print(all);
  global.tojson = (value, indent, noLineBreaks) => host.pretty(value, noLineBreaks === true);
  global.tojsononeline = (value) => host.pretty(value, true);
  global.sleep = (millis) => void (tap.sleep ?? host.sleep)(Number(millis));
  /** Java cannot change its working directory, so process.chdir sets `tap.directory`. */
  tap.located = (file) => (tap.directory === undefined || file.startsWith('/') ? file : `${tap.directory}/${file}`);
  global.load = (file) => host.load(tap.located(String(file)));
  global.isInteractive = () => host.isInteractive();
  global.disableTelemetry = () => 'The shell sends no telemetry.';
  global.enableTelemetry = global.disableTelemetry;
  global.quit = (code = 0) => void host.quit(Number(code));
  global.exit = global.quit;
  global.cls = () => void host.clearScreen();
  global.version = () => host.version();
  global.help = () => tap.helpOf('shell');

  /** Only the first has an effect; scripts for mongosh set the others for its display and its log. */
  const defaults = {
    displayBatchSize: 20, enableTelemetry: false, inspectDepth: 6, inspectCompact: 3, historyLength: 1000,
    showStackTraces: false, redactHistory: 'remove', disableLogging: false,
  };
  const settings = { ...defaults };
  global.config = {
    get: (name) => settings[name],
    set(name, value) {
      if (!Object.hasOwn(settings, name)) {
        throw new Error(`There is no setting '${name}', but ${Object.keys(settings).join(', ')}`);
      }
      settings[name] = value;
      return `Setting "${name}" has been changed`;
    },
    reset(name) {
      this.set(name, defaults[name]);
      return `Setting "${name}" has been reset to its default value`;
    },
  };
  global.DBQuery = {
    get shellBatchSize() {
      return settings.displayBatchSize;
    },
    set shellBatchSize(count) {
      settings.displayBatchSize = count;
    },
  };
  tap.displayBatchSize = () => settings.displayBatchSize;

  const gibibyte = 2 ** 30;
  const size = (bytes) =>
    bytes >= gibibyte ? `${(bytes / gibibyte).toFixed(2)} GiB`
      : bytes >= 2 ** 20 ? `${(bytes / 2 ** 20).toFixed(2)} MiB` : `${(bytes / 2 ** 10).toFixed(2)} KiB`;

  const shows = {
    dbs() {
      const { databases } = global.db.adminCommand({ listDatabases: 1 });
      const names = databases.map((one) => host.printable(one.name));
      const width = Math.max(0, ...names.map((name) => name.length));
      return databases.map((one, i) => `${names[i].padEnd(width)}  ${size(Number(one.sizeOnDisk ?? 0)).padStart(11)}`).join('\n');
    },
    collections: () => global.db.getCollectionNames().map((name) => host.printable(name)).join('\n') || undefined,
    users: () => global.db.runCommand({ usersInfo: 1 }).users,
    roles: () => global.db.runCommand({ rolesInfo: 1, showBuiltinRoles: true }).roles,
    profile: () => global.db.getCollection('system.profile').find({}).sort({ ts: -1 }).limit(5).toArray(),
    logs: () => global.db.adminCommand({ getLog: '*' }).names.join('\n'),
    log: (name = 'global') => global.db.adminCommand({ getLog: name }).log.join('\n'),
    startupWarnings: () => global.db.adminCommand({ getLog: 'startupWarnings' }).log.join('\n'),
  };
  shows.databases = shows.dbs;
  shows.tables = shows.collections;
  tap.shows = Object.keys(shows);

  global.show = (what, ...rest) => {
    if (!Object.hasOwn(shows, what)) {
      throw new Error(`There is no 'show ${what}', but show ${Object.keys(shows).join(', ')}`);
    }
    return shows[what](...rest);
  };
  global.use = (name) => {
    const same = global.db.getName() === name;
    global.db = global.db.getSiblingDB(name);
    return `${same ? 'already on' : 'switched to'} db ${host.printable(name)}`;
  };

  global.db = new global.Mongo().getDB(host.mainDatabase());
})
