// SPDX-License-Identifier: Apache-2.0
// The object `process` of Node.js.
(function (tap) {
  'use strict';
  const { host } = tap;

  const facts = host.processFacts();
  const nanoseconds = () => BigInt(Math.round(host.uptimeMillis() * 1e6));
  const hrtime = ([seconds, nanos] = [0, 0]) => {
    const since = nanoseconds() - BigInt(seconds) * 1_000_000_000n - BigInt(nanos);
    return [Number(since / 1_000_000_000n), Number(since % 1_000_000_000n)];
  };

  const stream = (fd, isTTY) => ({
    fd,
    isTTY,
    write(data, ...rest) {
      host.write(fd, typeof data === 'string' ? data : tap.part('node/buffer').Buffer.from(data).toString());
      rest.find((one) => typeof one === 'function')?.();
      return true;
    },
  });

  const process = {
    env: new Proxy(facts.env, { set: (variables, name, value) => Reflect.set(variables, name, String(value)) }),
    argv: facts.argv,
    pid: facts.pid,
    platform: facts.platform,
    arch: facts.arch,
    stdout: stream(1, facts.outputIsTerminal || undefined),
    stderr: stream(2),
    cwd: () => tap.directory ?? facts.directory,
    chdir(directory) {
      const real = tap.part('node/fs').realpathSync(directory);
      if (!tap.part('node/fs').statSync(real).isDirectory()) {
        throw Object.assign(new Error(`ENOTDIR: not a directory, chdir '${directory}'`), { code: 'ENOTDIR' });
      }
      tap.directory = real;
    },
    exit: (code) => void host.quit(Number(code ?? process.exitCode ?? 0)),
    hrtime: Object.assign(hrtime, { bigint: nanoseconds }),
    uptime: () => host.uptimeMillis() / 1000,
    nextTick: (action, ...all) => void Promise.resolve().then(() => action(...all)),
  };
  return tap.refusing(process, 'process', 'on once kill memoryUsage');
})
