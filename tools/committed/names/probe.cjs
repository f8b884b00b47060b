/** Prints the names that the running Node.js has, by owner, as JSON. It has to run on Node.js 10. */
'use strict';
const { execFileSync } = require('child_process');

const owners = {};
const ROOTS = [null, Object.prototype, Function.prototype];
const UNLISTED = /^(_|\d|(arguments|caller|constructor|length|name|prototype|super_)$)|[^\w$]/;
const isObject = (value) => Object(value) === value;

function attempt(run) {
  try {
    return run();
  } catch {
    return undefined;
  }
}

/** Leaves out constants. A missing one reads as undefined, which is no failure. */
function list(owner, object) {
  const names = [];
  for (let at = object; at === object || !ROOTS.includes(at); at = Object.getPrototypeOf(at))
    for (const name of Object.getOwnPropertyNames(at)) {
      const isConstant = /^[A-Z\d]+(_\w+)?$/.test(name) && !isObject(attempt(() => object[name]));
      if (!UNLISTED.test(name) && !isConstant) names.push(name);
    }
  owners[owner] = (owners[owner] || []).concat(names);
  return names;
}

function walk(path, object, depth) {
  if (!isObject(object) || object === global || Array.isArray(object)) return;
  if (
    /^(process\.(env|config|mainModule|versions|release)|module\.Module)$|\.(default|win32|STATUS_CODES)$/.test(
      path,
    )
  )
    return;
  const names = list(path, object);
  // A deprecated class is wrapped in a function of another name.
  const type = attempt(() => object.prototype.constructor.name) || '';
  if (/^[A-Z]\w+$/.test(type)) list(`${type}.prototype`, object.prototype);
  for (const name of depth > 0 ? names : []) {
    const member = attempt(() => object[name]);
    walk(`${path}.${name}`, member, depth - 1);
  }
}

for (const name of list('globalThis', global)) {
  const value = attempt(() => global[name]);
  // The global `crypto` isn't the module, and is listed as `crypto.webcrypto`.
  if (name !== 'crypto') walk(name, value, 1);
}
const PREFIXED = ['node:sea', 'node:sqlite', 'node:test', 'node:test/reporters'];
owners.modules = require('module')
  .builtinModules.concat(PREFIXED)
  .filter((name) => !/^_|^(v8|node-inspect)\//.test(name) && attempt(() => require(name)));
for (const name of owners.modules) walk(name.replace('node:', ''), require(name), 1);
walk('crypto.webcrypto.subtle', (require('crypto').webcrypto || {}).subtle, 0);

const help = (flag) => execFileSync(process.execPath, [flag], { encoding: 'utf8' });
owners.options = [
  ...help('--help').match(/--[a-z][\w-]*/g),
  ...help('--v8-options').match(/(?<=^ {2})--[\w-]+/gm),
  ...process.allowedNodeEnvironmentFlags,
]
  .filter((flag) => flag.startsWith('--'))
  .map((flag) => flag.replace(/_/g, '-').replace(/^--(no-)?/, ''));

// These classes aren't exported.
list('Timeout.prototype', Object.getPrototypeOf(setTimeout(() => {})));
void require('fs')
  .promises.open(__filename, 'r')
  .then((handle) => {
    list('FileHandle.prototype', Object.getPrototypeOf(handle));
    process.stdout.write(JSON.stringify(owners), () => process.exit());
  });
