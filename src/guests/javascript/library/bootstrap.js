/** What runs before a program: the globals, and how Node's own modules are loaded. */
'use strict';
const hidden = (target, name, value) =>
  Object.defineProperty(target, name, {
    value,
    writable: true,
    configurable: true,
    enumerable: false,
  });
$.coded = (Type, code, message, more) => {
  const plain = more === true;
  const error = new Type(message);
  if (!plain) {
    hidden(error, 'name', Type.name + ' [' + code + ']');
  }
  Error.captureStackTrace(error, $.coded);
  error.stack;
  if (!plain) delete error.name;
  error.code = code;
  return plain ? error : Object.assign(error, more);
};
const received = (value) => {
  if (value === null || value === undefined) return 'Received ' + value;
  if (typeof value === 'function') return 'Received function ' + value.name;
  if (typeof value === 'object')
    return value.constructor && value.constructor.name
      ? 'Received an instance of ' + value.constructor.name
      : 'Received ' + $.inspect(value, { depth: -1 });
  let shown = $.inspect(value, { colors: false });
  if (shown.length > 28) shown = shown.slice(0, 25) + '...';
  return 'Received type ' + typeof value + ' (' + shown + ')';
};
$.invalid = (name, wanted, value) =>
  $.coded(
    TypeError,
    'ERR_INVALID_ARG_TYPE',
    'The ' +
      (name.endsWith(' argument')
        ? name
        : '"' + name + '" ' + (name.includes('.') ? 'property' : 'argument')) +
      ' must be ' +
      wanted +
      '. ' +
      received(value),
  );
$.abortError = (signal) =>
  Object.assign(new Error('The operation was aborted', { cause: signal.reason }), {
    code: 'ABORT_ERR',
    name: 'AbortError',
  });
/** Calls `abort` when the signal fires, or now if it has. Returns a function that stops listening. */
$.onAbort = (signal, abort) => {
  if (signal?.aborted) abort();
  else signal?.addEventListener('abort', abort, { once: true });
  return () => signal?.removeEventListener('abort', abort);
};
const sources = $.sources,
  cache = new Map();
$.hold('modules', cache);
$.describe = $describe;
const names = Object.keys(sources).filter((name) => name !== 'bootstrap' && name[0] !== '_');
function load(name) {
  const found = cache.get(name);
  if (found) return found.exports;
  const module = { exports: {} };
  cache.set(name, module);
  $.compile(sources[name], 'node:' + name, ['module', 'exports', 'require', '$'], true)(
    module,
    module.exports,
    load,
    $,
  );
  if (name[0] === '_') return module.exports;
  load('_options').watch(name, module.exports);
  $.hideNewer($.start.versions.node, module.exports, name);
  return module.exports;
}
$.isCore = (name) => names.includes(name);
$.load = load;
const process = $.compile(sources._process, 'node:process', ['$', 'load'], true)($, load);
hidden(globalThis, 'process', process);
hidden(globalThis, 'global', globalThis);
const { Buffer } = load('buffer');
hidden(globalThis, 'Buffer', Buffer);
const timers = load('timers');
for (const name of [
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
])
  Object.defineProperty(globalThis, name, {
    value: timers[name],
    writable: true,
    configurable: true,
    enumerable: true,
  });
globalThis.queueMicrotask = function queueMicrotask(fn) {
  if (typeof fn !== 'function') throw $.invalid('callback', 'of type function', fn);
  $.microtask(fn);
};
hidden(globalThis, 'console', load('_console'));
const late = (names, from) => {
  for (const name of names)
    Object.defineProperty(globalThis, name, {
      configurable: true,
      enumerable: from === '_fetch' && (name === 'fetch' || name === 'structuredClone'),
      get() {
        return load(from)[name];
      },
      set(value) {
        hidden(globalThis, name, value);
      },
    });
};
late(['URL', 'URLSearchParams'], 'url');
late(
  [
    'fetch',
    'Headers',
    'Request',
    'Response',
    'AbortController',
    'AbortSignal',
    'DOMException',
    'Event',
    'EventTarget',
    'structuredClone',
    'atob',
    'btoa',
  ],
  '_fetch',
);
late(['Blob', 'File', 'FormData'], '_form_data');
late(['performance'], 'perf_hooks');
late(['TextDecoder'], '_text_decoder');
late(['Intl'], '_intl');
late(['DataView'], '_data_view');
late(['ReadableStream'], '_readable_stream');
late(
  [
    'WritableStream',
    'TransformStream',
    'CompressionStream',
    'DecompressionStream',
    'TextDecoderStream',
    'TextEncoderStream',
    'BroadcastChannel',
    'MessageChannel',
    'MessagePort',
  ],
  '_absent_classes',
);
// Packages that would rather use it have another way.
class CompileError extends Error {}
const refused = function () {
  throw new CompileError('not simulated: WebAssembly');
};
hidden(globalThis, 'WebAssembly', {
  CompileError,
  validate: () => false,
  compile: async () => refused(),
  instantiate: async () => refused(),
  Module: refused,
  Instance: refused,
  Memory: refused,
});
const inWords = (Type, name, how) =>
  hidden(
    Type.prototype,
    name,
    {
      [name](locale, options) {
        return load('_intl')[how](this, locale, options);
      },
    }[name],
  );
const compareText = String.prototype.localeCompare;
hidden(String.prototype, 'localeCompare', function localeCompare(other, locale, options) {
  if (options === undefined) return compareText.call(this, other);
  return new Intl.Collator(locale, options).compare(this, other);
});
inWords(Number, 'toLocaleString', 'number');
inWords(BigInt, 'toLocaleString', 'number');
inWords(Date, 'toLocaleString', 'both');
inWords(Date, 'toLocaleDateString', 'date');
inWords(Date, 'toLocaleTimeString', 'time');
Object.defineProperty(globalThis, 'crypto', {
  configurable: true,
  enumerable: true,
  get: () => load('crypto').webcrypto,
});
if ($.start.node >= 2100) load('_language_21');
$.hideNewer(process.versions.node, globalThis);
return { load, hooks: load('_hooks'), run: load('_modules') };
