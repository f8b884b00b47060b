/** The module `util`; `inspect` itself is in the folder of that name. */
'use strict';
const custom = Symbol.for('nodejs.util.promisify.custom');
function inspect(value, options, depth, colors) {
  if (typeof options === 'boolean') options = { showHidden: options, depth, colors };
  return $.inspect(value, options);
}
inspect.custom = Symbol.for('nodejs.util.inspect.custom');
inspect.defaultOptions = { depth: 2, colors: false, compact: 3, breakLength: 80 };
$.hold('inspect', inspect);
const tag = (value) => Object.prototype.toString.call(value).slice(8, -1);
const types = {};
for (const name of [
  'Date',
  'RegExp',
  'Promise',
  'Map',
  'Set',
  'WeakMap',
  'WeakSet',
  'ArrayBuffer',
  'Uint8Array',
  'GeneratorFunction',
  'AsyncFunction',
])
  types['is' + name] = (value) => tag(value) === name;
types.isNativeError = (value) => value instanceof Error;
types.isTypedArray = (value) => ArrayBuffer.isView(value);
types.isAnyArrayBuffer = types.isArrayBuffer;
types.isProxy = () => false;
function isDeepStrictEqual(a, b, seen = new Map(), loose = false) {
  if (loose ? a == b : Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return loose && a !== a && b !== b;
  if (!loose && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  if (tag(a) !== tag(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  if (seen.get(a) === b) return true;
  seen.set(a, b);
  if (a instanceof Date && a.getTime() !== b.getTime()) return false;
  if (a instanceof RegExp && String(a) !== String(b)) return false;
  if (a instanceof Error && (a.message !== b.message || a.name !== b.name)) return false;
  if (a instanceof Map || a instanceof Set) {
    if (a.size !== b.size) return false;
    const rest = [...b];
    for (const item of a) {
      const at = rest.findIndex((other) => isDeepStrictEqual(item, other, seen, loose));
      if (at < 0) return false;
      rest.splice(at, 1);
    }
  }
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  return keys.every(
    (key) => Object.hasOwn(b, key) && isDeepStrictEqual(a[key], b[key], seen, loose),
  );
}
function promisify(fn) {
  if (typeof fn !== 'function') throw $.invalid('original', 'of type function', fn);
  if (fn[custom]) return fn[custom];
  const made = function (...args) {
    return new Promise((resolve, reject) =>
      fn.call(this, ...args, (error, ...values) => {
        if (error) return reject(error);
        resolve(
          values.length < 2 || !fn.names
            ? values[0]
            : Object.fromEntries(fn.names.map((name, i) => [name, values[i]])),
        );
      }),
    );
  };
  Object.setPrototypeOf(made, Object.getPrototypeOf(fn));
  return made;
}
promisify.custom = custom;
module.exports = {
  inspect,
  format: (...args) => $.format(args),
  formatWithOptions: (options, ...args) => $.format(args, options),
  promisify,
  callbackify:
    (fn) =>
    (...args) => {
      const done = args.pop();
      fn(...args).then(
        (value) => process.nextTick(done, null, value),
        (error) => process.nextTick(done, error),
      );
    },
  inherits(type, above) {
    Object.defineProperty(type, 'super_', { value: above, writable: true, configurable: true });
    Object.setPrototypeOf(type.prototype, above.prototype);
  },
  deprecate(fn, text, code) {
    let told = false;
    return function (...args) {
      if (!told) {
        told = true;
        process.emitWarning(text, 'DeprecationWarning', code);
      }
      return fn.apply(this, args);
    };
  },
  debuglog: () => Object.assign(() => {}, { enabled: false }),
  isDeepStrictEqual: (a, b) => isDeepStrictEqual(a, b),
  looseEqual: (a, b) => isDeepStrictEqual(a, b, new Map(), true),
  stripVTControlCharacters: (text) => text.replace(/\u001b\[[\d;]*[A-Za-z]/g, ''),
  parseArgs: (config) => require('_parse_args')(config),
  parseEnv: (text) => require('_env_file')(text),
  toUSVString: (text) => String(text).replace(/[\ud800-\udfff]/gu, '\ufffd'),
  types,
  isArray: Array.isArray,
  isDate: types.isDate,
  isRegExp: types.isRegExp,
  isError: types.isNativeError,
  isString: (value) => typeof value === 'string',
  isFunction: (value) => typeof value === 'function',
  TextEncoder,
  get TextDecoder() {
    return require('_text_decoder').TextDecoder;
  },
};
