/** Notices about documented options that Node's modules accept here, but don't implement. */
'use strict';
const STREAM = 'signal highWaterMark autoClose flush';
const SOCKET = 'localAddress localPort family lookup';
/** By module: the functions, and the options that they ignore. */
const IGNORED = {
  child_process: {
    'spawn spawnSync exec execSync execFile execFileSync fork':
      'argv0 detached uid gid timeout killSignal maxBuffer execArgv serialization',
  },
  dns: { resolve4: 'ttl' },
  fs: {
    'createReadStream createWriteStream': STREAM,
    'cp cpSync': 'dereference errorOnExist filter preserveTimestamps',
    'stat statSync lstat lstatSync': 'bigint',
    'readFile writeFile watch watchFile': 'signal interval',
  },
  http: { 'request get': SOCKET + ' socketPath createConnection' },
  net: {
    'connect createConnection': SOCKET + ' keepAlive signal onread',
    createServer: 'pauseOnConnect keepAlive',
  },
  querystring: { parse: 'maxKeys' },
  readline: { createInterface: 'completer signal history' },
  vm: { 'runInContext runInNewContext runInThisContext': 'timeout' },
  zlib: {
    'gzip gzipSync deflate deflateSync createGzip createDeflate gunzipSync inflateSync':
      'level dictionary maxOutputLength windowBits strategy',
  },
};
const reported = new Set();
function report(subject, option, name) {
  const text = `the option ${option} of ${name}() has no effect`;
  // The user can't change what a package passes.
  const caller = new Error().stack.split('\n').find((line) => /[( ]\/|file:/.test(line));
  if (reported.has(text) || caller?.includes('/node_modules/')) return;
  reported.add(text);
  $.notice(subject, text);
}
module.exports = (subject, exported) => {
  for (const [names, list] of Object.entries(IGNORED[subject] ?? {}))
    for (const name of names.split(' ')) {
      const [run, options] = [exported[name], list.split(' ')];
      if (typeof run !== 'function') continue;
      const checked = function (...args) {
        for (const given of args)
          if (given?.constructor === Object)
            for (const option of options) if (given[option]) report(subject, option, name);
        return run.apply(this, args);
      };
      for (const key of Reflect.ownKeys(run))
        if (key !== 'prototype')
          Object.defineProperty(checked, key, { value: run[key], configurable: true });
      exported[name] = checked;
    }
};
