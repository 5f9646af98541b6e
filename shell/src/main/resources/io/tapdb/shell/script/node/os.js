// SPDX-License-Identifier: Apache-2.0
// The module `os` of Node.js.
(function (tap) {
  'use strict';
  const { host } = tap;
  const { env, platform, arch } = tap.part('node/process');

  const os = {
    EOL: '\n',
    platform: () => platform,
    arch: () => arch,
    type: () => platform[0].toUpperCase() + platform.slice(1),
    release: () => host.systemFacts().release,
    hostname: () => host.hostName(),
    homedir: () => env.HOME ?? host.systemFacts().home,
    tmpdir: () => (env.TMPDIR || env.TMP || env.TEMP || '/tmp').replace(/(.)\/$/, '$1'),
    userInfo: () => ({ username: host.systemFacts().user, homedir: host.systemFacts().home }),
    availableParallelism: () => host.systemFacts().processors,
    cpus: () => Array.from({ length: os.availableParallelism() }, () => ({})),
    totalmem: () => host.systemFacts().memory,
    freemem: () => host.systemFacts().freeMemory,
  };
  return tap.refusing(os, 'os', 'loadavg networkInterfaces uptime');
})
