/** Notices about options that Node's modules don't implement here: every option that isn't listed as working. */
'use strict';
const sync = (names) => names.replace(/\w+/g, '$& $&Sync promises.$&');
const CHILD = 'cwd env shell stdio uid gid';
const URL_PARTS = 'href origin protocol pathname search query hash slashes';
const KEEP_ALIVE = 'keepAlive keepAliveInitialDelay';
const CONNECT = `host port timeout signal lookup autoSelectFamily autoSelectFamilyAttemptTimeout ${KEEP_ALIVE}`;
/** By module: the functions that take options, and the options that work. */
const WORKING = {
  child_process: {
    'spawn exec execFile': CHILD,
    'spawnSync execSync execFileSync': CHILD + ' input encoding',
    fork: CHILD + ' silent',
  },
  dns: { 'lookup promises.lookup': 'all', 'resolve4 promises.resolve4': '' },
  fs: {
    [sync('readFile')]: 'encoding flag',
    [sync('writeFile')]: 'encoding flag mode flush',
    [sync('appendFile')]: 'encoding flush',
    [sync('readlink realpath mkdtemp')]: '',
    [sync('stat lstat')]: 'throwIfNoEntry',
    [sync('readdir')]: 'withFileTypes recursive',
    [sync('mkdir')]: 'recursive mode',
    [sync('rm rmdir')]: 'recursive force',
    [sync('cp')]: 'recursive',
    createReadStream: 'encoding fd flags start end',
    createWriteStream: 'encoding flags mode flush',
  },
  http: {
    'request get': `method path hostname headers auth agent socketPath createConnection defaultPort setHost maxHeaderSize ${CONNECT} ${URL_PARTS}`,
    createServer: `keepAliveTimeout headersTimeout requestTimeout connectionsCheckingInterval maxHeaderSize ${KEEP_ALIVE}`,
  },
  net: {
    'connect createConnection': `path allowHalfOpen ${CONNECT}`,
    createServer: `allowHalfOpen ${KEEP_ALIVE}`,
    'Server.prototype.listen': 'host port path signal',
  },
  querystring: { parse: '' },
  readline: { 'createInterface promises.createInterface': 'input output prompt' },
  stream: { 'finished promises.finished promises.pipeline': '' },
  vm: { 'runInContext runInNewContext runInThisContext': 'filename' },
  zlib: {
    [sync('gzip gunzip deflate inflate deflateRaw inflateRaw unzip')]: '',
    'createGzip createGunzip createDeflate createInflate createUnzip': 'finishFlush',
  },
};
/** Options that only tune performance or apply to other platforms. */
const HARMLESS =
  /^(highWaterMark|chunkSize|memLevel|backlog|noDelay|flush|maxRetries|retryDelay|crlfDelay|historySize|windows\w+|verbatim|hints)$/;
/** Defaults that aren't false, 0 or empty. */
const DEFAULTS = {
  autoClose: true,
  emitClose: true,
  force: true,
  setHost: true,
  displayErrors: true,
  killSignal: 'SIGTERM',
  maxBuffer: 1024 * 1024,
  family: 4,
  level: -1,
};
const reported = new Set();
function check(subject, name, given, working) {
  if (given?.constructor !== Object) return;
  for (const [option, value] of Object.entries(given)) {
    if (
      value === undefined ||
      value === DEFAULTS[option] ||
      /^utf-?8$/.test(option === 'encoding' && value)
    )
      continue;
    if ((!value && DEFAULTS[option] !== true) || HARMLESS.test(option)) continue;
    const key = `${subject} ${name} ${option}`;
    if (working.split(' ').includes(option) || reported.has(key)) continue;
    // The user can't change what a package passes.
    const caller = new Error().stack.split('\n').find((line) => /[( ]\/|file:/.test(line));
    if (caller?.includes('/node_modules/')) continue;
    reported.add(key);
    $.notice(subject, `the option ${option} of ${name}`);
  }
}
/** A module's own calls pass on options that were already checked. */
let isInside = false;
function wrap(subject, owner, name, working) {
  const run = owner?.[name];
  if (typeof run !== 'function') return;
  const checked = function (...args) {
    if (isInside) return run.apply(this, args);
    for (const given of name === 'runInThisContext' || subject !== 'vm' ? args : args.slice(2))
      check(subject, name + '()', given, working);
    isInside = subject === 'fs';
    try {
      return run.apply(this, args);
    } finally {
      isInside = false;
    }
  };
  for (const key of Reflect.ownKeys(run))
    if (key !== 'prototype')
      Object.defineProperty(checked, key, { value: run[key], configurable: true });
  owner[name] = checked;
}
exports.check = check;
/** Defines properties that only store their value. */
exports.properties = (subject, owner, values) => {
  for (const name of Object.keys(values)) {
    const set = (value) => {
      if (value !== values[name]) check(subject, owner.constructor.name, { [name]: value }, '');
      values[name] = value;
    };
    Object.defineProperty(owner, name, { get: () => values[name], set, configurable: true });
  }
};
exports.watch = (subject, exported) => {
  for (const [paths, working] of Object.entries(WORKING[subject] ?? {}))
    for (const path of paths.split(' ')) {
      const steps = path.split('.');
      const name = steps.pop();
      wrap(
        subject,
        steps.reduce((owner, step) => owner?.[step], exported),
        name,
        working,
      );
    }
};
